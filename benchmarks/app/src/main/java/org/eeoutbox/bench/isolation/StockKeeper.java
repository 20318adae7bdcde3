package org.eeoutbox.bench.isolation;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** The healthy consumer of each channel. */
@ApplicationScoped
@Idempotent("warehouse")
public class StockKeeper {

    @Inject
    @SuppressWarnings("NullAway.Init")
    OrderDesk desk;

    @Incoming("park1")
    public void park1(OrderChanges.OnPark1 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("park2")
    public void park2(OrderChanges.OnPark2 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("park3")
    public void park3(OrderChanges.OnPark3 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("park4")
    public void park4(OrderChanges.OnPark4 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("retry1")
    public void retry1(OrderChanges.OnRetry1 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("retry2")
    public void retry2(OrderChanges.OnRetry2 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("retry3")
    public void retry3(OrderChanges.OnRetry3 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("retry4")
    public void retry4(OrderChanges.OnRetry4 event) {
        reserve(event.order(), event.change());
    }

    @Incoming("kafka")
    public void kafka(OrderChanges.OnKafka event) {
        reserve(event.order(), event.change());
    }

    @Incoming("batched")
    public void batched(OrderChanges.OnBatched event) {
        reserve(event.order(), event.change());
    }

    @Incoming("failing")
    public void failing(OrderChanges.OnFailing event) {
        reserve(event.order(), event.change());
    }

    @Incoming("hanging")
    public void hanging(OrderChanges.OnHanging event) {
        reserve(event.order(), event.change());
    }

    @Incoming("poisoned")
    public void poisoned(OrderChanges.OnPoisoned event) {
        reserve(event.order(), event.change());
    }

    @Incoming("slow")
    public void slow(OrderChanges.OnSlow event) {
        reserve(event.order(), event.change());
    }

    @Incoming("outage")
    public void outage(OrderChanges.OnOutage event) {
        reserve(event.order(), event.change());
    }

    private void reserve(String order, int change) {
        desk.log("warehouse", order, change);
    }
}
