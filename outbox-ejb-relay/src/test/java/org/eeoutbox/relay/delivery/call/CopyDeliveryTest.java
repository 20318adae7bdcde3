package org.eeoutbox.relay.delivery.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.relay.delivery.isolation.CallSubject;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.spi.OutboxStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyDeliveryTest {

    private record Copy(
            OutboxEvent event, int attempts, Optional<String> errorKind, Optional<OutboxStore.RowFault> fault)
            implements OutboxStore.Claimed {

        @Override
        public boolean isRetry() {
            return errorKind.isPresent();
        }
    }

    /** A copy that has an exception but no attempts has been republished. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # attempts, error,    diverted, kind
            0, ,                  false, NEW_COPY
            0, ,                  true,  DIVERTED_COPY
            0, running,           true,  DIVERTED_COPY
            0, retry-after,       true,  DIVERTED_COPY
            0, retry-after,       false, RESUMED_COPY
            0, IOException,       true,  RESUMED_COPY
            0, first-call-failed, true,  RETRY
            0, circuit-open,      true,  RETRY
            1, retry-after,       true,  RETRY
            """)
    void aRowTellsWhetherItsCallIsARetry(int attempts, String error, boolean diverted, CallSubject.Kind kind) {
        OutboxMessage message = OutboxMessage.about("order", "1")
                .channel("orders@billing")
                .type("paid")
                .json("{}")
                .build();
        var event = new OutboxEvent(
                UUID.randomUUID(),
                diverted ? RecordedFailure.markDiverted(message) : message,
                OptionalLong.of(1),
                OptionalLong.of(0),
                Instant.EPOCH,
                0,
                1);

        assertThat(CopyDelivery.kindOf(new Copy(event, attempts, Optional.ofNullable(error), Optional.empty())))
                .isEqualTo(kind);
    }
}
