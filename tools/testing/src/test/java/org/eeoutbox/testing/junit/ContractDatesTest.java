package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A contract file of release 13 has its dates in the form that JSON-B writes. */
@OutboxTest(beans = ContractDatesTest.Parcels.class)
@Tag("smoke")
@SuppressWarnings("JavaUtilDate") // Applications still have it in their events.
class ContractDatesTest {
    private static final Path OF_RELEASE_13 = Path.of("../../compatibility/data/release-13/dates-contract.json");

    @ApplicationScoped
    public static class Parcels {
        @Outboxed(aggregate = "parcel", type = "parcel.sent", channel = "parcels")
        public record Sent(@AggregateId String id, Date at) {}

        @Inject
        Event<Sent> events;

        @Incoming("parcels")
        public void on(Sent event) {}
    }

    @Test
    void itPassesUnchanged(TestOutbox outbox) throws IOException {
        outbox.assertContract(OF_RELEASE_13, new Parcels.Sent("1", Date.from(Instant.parse("2027-01-05T10:15:30Z"))));

        assertThat(Files.readString(OF_RELEASE_13)).contains("2027-01-05T10:15:30Z[UTC]");
    }
}
