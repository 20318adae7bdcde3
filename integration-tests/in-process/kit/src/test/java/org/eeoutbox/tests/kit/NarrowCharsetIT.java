package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The URL has a character set in which MySQL's driver turns Иван and Олег into the same question marks. */
@Tag("smoke")
@Tag("guard")
@OutboxTest(beans = Shop.class, database = NarrowCharsetIT.Latin1.class)
class NarrowCharsetIT {

    static final class Latin1 extends LabDatabase {
        Latin1() {
            super(MySql.start("--skip-log-bin"));
        }

        @Override
        public String jdbcUrl() {
            return super.jdbcUrl() + "?characterEncoding=ISO-8859-1";
        }
    }

    @Inject
    Outbox append;

    @Inject
    OutboxSchedule schedule;

    @Inject
    Event<Shop.OrderPlaced> placed;

    private static OutboxMessage.Builder reminder(String id) {
        return OutboxMessage.about("order", id)
                .type("reminder")
                .channel("orders")
                .json("{}")
                .unordered()
                .availableAfter(Duration.ofDays(1))
                .cancellable();
    }

    @Test
    void anIdOrATypeThatTheConnectionLacksIsRejected(TestOutbox outbox) {
        outbox.inTransaction(() -> append.append(reminder("????").build()));
        List<Runnable> calls = List.of(
                () -> placed.fire(new Shop.OrderPlaced("Иван")),
                () -> append.append(reminder("Иван").build()),
                () -> append.append(reminder("1").type("напоминание").build()),
                () -> schedule.cancel(reminder("Олег").build()));

        for (Runnable call : calls) {
            outbox.inRolledBackTransaction(() -> assertThatThrownBy(call::run)
                    .isInstanceOf(OutboxMessageException.class)
                    .hasMessageContainingAll("latin1", "characterEncoding")
                    .hasMessageNotContainingAny("Иван", "Олег"));
        }

        assertThat(outbox.scheduled()).extracting(OutboxMessage::aggregateId).contains("????");
    }

    @Test
    void anIdThatItHasAndEveryHeaderArriveWhole(TestOutbox outbox) {
        OutboxMessage.Builder now = OutboxMessage.about("order", "Jürgen")
                .type("noted")
                .channel("orders")
                .json("{}");
        outbox.inTransaction(() -> append.append(now.header("name", "Иван 💶").build()));
        outbox.inTransaction(
                () -> append.append(reminder("Jürgen").header("name", "Иван 💶").build()));

        assertThat(outbox.committed()).hasSize(2).allSatisfy(message -> {
            assertThat(message.aggregateId()).isEqualTo("Jürgen");
            assertThat(message.headers()).containsEntry("name", "Иван 💶");
        });
    }
}
