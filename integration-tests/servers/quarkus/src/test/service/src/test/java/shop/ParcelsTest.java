package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.TestTransaction;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.util.List;
import org.eeoutbox.OutboxException;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.quarkus.TestOutbox;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ParcelsTest {
    @Inject
    Parcels parcels;

    @Inject
    TestOutbox outbox;

    @Inject
    EntityManager em;

    @TestHTTPResource("outbox-console/")
    URL console;

    @Test
    void relayWaitsForABacklog() {
        parcels.send("many,".repeat(100), 1);
        outbox.relay();

        assertEquals(100, effects("many"));
    }

    @Test
    void aParkedEventIsListedOnceAndDoesNotKeepRelayWaiting() {
        outbox.expectFailure(PermanentFailureException.class);
        parcels.send("parked", -1);
        parcels.send("parked", 2);
        outbox.relay();

        assertEquals(List.of(-1, 2), committed("parked"));
        assertEquals(0, effects("parked"));
        assertEquals(1, outbox.quarantined().stream().filter(each -> each.aggregateId().equals("parked")).count());
    }

    @Test
    @TestTransaction
    void anOpenTransactionHasFiredButNotCommitted() {
        parcels.send("open", 1);

        assertEquals(List.of(new Parcels.Sent("open", 1, null)), outbox.fired(Parcels.Sent.class));
        assertEquals(List.of(), committed("open"));
        assertThrows(IllegalStateException.class, outbox::relay);
        assertThrows(IllegalStateException.class, () -> outbox.receive("parcels", "sent", "{}"));
    }

    @Test
    void receiveTakesJsonAndReportsFailures() {
        outbox.receive("parcels", "sent", "{\"parcel_id\":\"json\"}");

        assertEquals(1, effects("json"));
        Throwable failure = assertThrows(AssertionError.class, () -> outbox.receive("parcels", "sent", "{\"number\":-1}"));
        assertEquals("No such number", failure.getCause().getMessage());
        assertThrows(IllegalArgumentException.class, () -> outbox.receive("parcel", "sent", "{}"));
        assertThrows(IllegalStateException.class, () -> outbox.fired(Parcels.Sent.class));
    }

    @Test
    void aDirectCallIsToldOfReceive() {
        String error = assertThrows(OutboxException.class, () -> parcels.on(new Parcels.Sent("direct", 1, ""))).getMessage();

        assertTrue(error.contains("inject TestOutbox and call receive(\"parcels\", event)"), error);
    }

    @Test
    void theConsoleIsClosedInTests() throws IOException {
        int status = ((HttpURLConnection) console.openConnection()).getResponseCode();

        assertTrue(status == 401 || status == 403, "status " + status);
    }

    private List<Integer> committed(String id) {
        return outbox.committed(Parcels.Sent.class).stream()
                .filter(each -> each.parcelId().equals(id))
                .map(Parcels.Sent::number)
                .toList();
    }

    private long effects(String id) {
        return em.createQuery("SELECT count(e) FROM effect e WHERE aggregate = ?1", Long.class)
                .setParameter(1, id)
                .getSingleResult();
    }
}
