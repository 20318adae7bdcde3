package org.eeoutbox.bench.isolation;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** The sick consumer of each channel. Consumers are called in the order of their classes' names, so it comes first. */
@ApplicationScoped
@Idempotent("payments")
public class PaymentCaller {

    private final URI service = URI.create(System.getProperty("bench.service"));

    @Inject
    @SuppressWarnings("NullAway.Init")
    OrderDesk desk;

    @Incoming("park1")
    public void park1(OrderChanges.OnPark1 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("park2")
    public void park2(OrderChanges.OnPark2 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("park3")
    public void park3(OrderChanges.OnPark3 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("park4")
    public void park4(OrderChanges.OnPark4 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("retry1")
    public void retry1(OrderChanges.OnRetry1 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("retry2")
    public void retry2(OrderChanges.OnRetry2 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("retry3")
    public void retry3(OrderChanges.OnRetry3 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("retry4")
    public void retry4(OrderChanges.OnRetry4 event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("kafka")
    public void kafka(OrderChanges.OnKafka event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("batched")
    public void batched(OrderChanges.OnBatched event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("failing")
    public void failing(OrderChanges.OnFailing event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("hanging")
    public void hanging(OrderChanges.OnHanging event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("poisoned")
    public void poisoned(OrderChanges.OnPoisoned event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("slow")
    public void slow(OrderChanges.OnSlow event) throws IOException {
        charge(event.order(), event.change());
    }

    @Incoming("outage")
    public void outage(OrderChanges.OnOutage event) throws IOException {
        charge(event.order(), event.change());
    }

    /** The request has no timeout, and its read ignores interrupts. */
    private void charge(String order, int change) throws IOException {
        HttpURLConnection request =
                (HttpURLConnection) service.resolve(order).toURL().openConnection();
        int status = request.getResponseCode();
        if (status != HttpURLConnection.HTTP_NO_CONTENT) {
            throw new IOException("The payment service has answered " + status);
        }
        desk.log("payments", order, change);
    }
}
