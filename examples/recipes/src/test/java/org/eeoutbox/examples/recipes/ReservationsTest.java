package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class ReservationsTest {

    @Inject
    Event<OrderConfirmed> confirmed;

    @Resource
    DataSource database;

    private List<String> state() throws SQLException {
        return Rows.of(database, "SELECT state FROM shop_order");
    }

    @Test
    void theOrderFailsWithItsLastAttemptAndRecoversWhenItIsRepublished(TestOutbox outbox) throws SQLException {
        Rows.change(database, "CREATE TABLE shop_order (id varchar(20) PRIMARY KEY, state varchar(40))");
        Rows.change(database, "INSERT INTO shop_order VALUES ('42', 'confirmed')");
        try (Endpoint warehouse = new Endpoint()) {
            System.setProperty("warehouse.url", warehouse.uri().toString());
            for (int i = 0; i < 4; i++) {
                warehouse.respond(503);
            }
            outbox.inTransaction(() -> confirmed.fire(new OrderConfirmed("42")));
            assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
            assertThat(outbox.parked()).hasSize(1);

            for (int attempt = 1; attempt <= 3; attempt++) {
                assertThat(state()).containsExactly("confirmed");
                assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
            }
            assertThat(state()).containsExactly("failed after 3 attempts");
            assertThat(outbox.quarantined()).hasSize(1);

            outbox.operations()
                    .republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("It is back."), done -> {});
            outbox.relay();

            assertThat(state()).containsExactly("reserved");
        } finally {
            System.clearProperty("warehouse.url");
        }
    }
}
