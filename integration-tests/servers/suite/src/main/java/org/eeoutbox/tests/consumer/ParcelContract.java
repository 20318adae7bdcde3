package org.eeoutbox.tests.consumer;

import static org.awaitility.Awaitility.await;

import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.tests.TestWar;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What {@link Parcels} receives, whatever the transport. */
@NullMarked
abstract class ParcelContract {

    final UUID id = UUID.randomUUID();

    @Inject
    Publishing publishing;

    @Inject
    Calls calls;

    /** A class of its own, because the server reflects on test classes and lacks {@link TestWar}. */
    static final class Wars {

        private Wars() {}

        static TestWar parcels(String dataSource) {
            return new TestWar()
                    .classes(ParcelContract.class, Parcels.class, Calls.class, Publishing.class)
                    .unit(dataSource)
                    .config("outbox.schema", "create")
                    .config("outbox.payload.keys", "test:" + Base64.getEncoder().encodeToString(new byte[16]))
                    .config("outbox.inbox.tracking.order", "reject")
                    .config("outbox.attempts.max", "3")
                    .config("outbox.attempts.min-delay", "10ms");
        }
    }

    /** A pool of one connection may time out while the relay has it. */
    void publish(Object... events) {
        await().pollInSameThread()
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> {
                    publishing.publish(events);
                    return true;
                });
    }

    /** Nobody takes the scan, and the order check must not take that for a gap. */
    @Test
    void eventsAreDispatchedByTypeAndDecrypted() {
        publish(new Parcels.Sent(id, new BigDecimal("1.50")), new Parcels.Scanned(id), new Parcels.Signed(id, "Zoë 漢"));

        calls.expect(id, "sent 1.50", "signed Zoë 漢");
    }

    @Test
    void oldVersionsAreUpcastAndHeadersArrive() {
        publish(
                message("parcel.sent", "\"kilos\": 7").build(),
                message("parcel.signed", "\"name\": \"Al\"")
                        .header("tenant", "@acme")
                        .build());

        calls.expect(id, "sent 7", "signed Al@acme");
    }

    private OutboxMessage.Builder message(String type, String member) {
        return OutboxMessage.about("parcel", id.toString())
                .channel("parcels")
                .type(type)
                .json("{\"id\": \"" + id + "\", " + member + "}");
    }
}
