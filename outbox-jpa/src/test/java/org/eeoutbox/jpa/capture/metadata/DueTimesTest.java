package org.eeoutbox.jpa.capture.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.junit.jupiter.api.Test;

class DueTimesTest {

    private static final Instant NOON = Instant.parse("2030-06-01T12:00:00Z");

    record WithOffset(@AvailableAt OffsetDateTime due) {}

    record WithZone(@AvailableAt ZonedDateTime due) {}

    record WithTimestamp(@AvailableAt Timestamp due) {}

    record WithDelay(@AvailableAt Duration delay) {}

    record WithoutZone(@AvailableAt LocalDateTime due) {}

    record Twice(@AvailableAt Instant one, @AvailableAt Instant other) {}

    record Computed(Instant start) {
        @AvailableAt
        Instant due() {
            return start.plusSeconds(60);
        }
    }

    private static OutboxMessage message(Object event) {
        OutboxMessage.Builder message = OutboxMessage.about("order", "1").type("due");
        new DueTimes(event.getClass()).addTo(message, event);
        return message.build();
    }

    @Test
    void everyUnambiguousTimeSchedules() {
        assertThat(List.of(
                        new WithOffset(NOON.atOffset(ZoneOffset.ofHours(-7))),
                        new WithZone(NOON.atZone(ZoneId.of("Asia/Tokyo"))),
                        new WithTimestamp(Timestamp.from(NOON)),
                        new Computed(NOON.minusSeconds(60))))
                .map(DueTimesTest::message)
                .allMatch(OutboxMessage::cancellable)
                .allSatisfy(message -> assertThat(message.availableAt()).contains(NOON));
    }

    @Test
    void anUnusableClassIsRefused() {
        assertThatThrownBy(() -> new DueTimes(WithoutZone.class))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("is a java.time.LocalDateTime");
        assertThatThrownBy(() -> new DueTimes(Twice.class)).hasMessageContaining("several @AvailableAt: one, other");
    }

    @Test
    void anUnusableTimeIsRefused() {
        for (Duration delay : List.of(Duration.ofSeconds(Long.MAX_VALUE), Duration.ofDays(4_000_000))) {
            assertThatThrownBy(() -> message(new WithDelay(delay)))
                    .isInstanceOf(OutboxMessageException.class)
                    .hasMessageContaining("Give a time from 1970");
        }
        assertThatThrownBy(() -> OutboxMessage.about("order", "1")
                        .type("due")
                        .cancellable()
                        .build())
                .hasMessageContaining("Call availableAt()");
    }
}
