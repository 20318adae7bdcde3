package org.eeoutbox.relay.delivery.call;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.eeoutbox.relay.delivery.isolation.CallSubject;
import org.eeoutbox.relay.delivery.isolation.ConsumerTurn;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.route.TenantState;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/** The delivery of a parked copy, or of an operator's request to reprocess an event, to the one consumer that it is for. */
public final class CopyDelivery extends Delivery {

    private static final Duration BEHIND_OWN_QUEUE = Duration.ofSeconds(2);

    private final ChannelDeliveries deliveries;
    private final ConsumerChannel channel;
    private final Routes routes;
    private final Recipient consumer;
    private final LocalRow copy;
    private final String source;
    private final Optional<Failure> recorded;
    private volatile @Nullable String tenant;

    /**
     * Creates the delivery.
     *
     * @param source the CloudEvents source of the application
     * @param honoured selects the recorded failures that take the place of the copy's first call
     */
    public CopyDelivery(
            ChannelDeliveries deliveries,
            Recipient consumer,
            LocalRow copy,
            String source,
            Predicate<Failure> honoured) {
        super(
                deliveries.whole(EventOrigin.PARKED_COPY, copy),
                deliveries.newProgress(List.of(consumer), EventOrigin.PARKED_COPY, copy),
                copy,
                deliveries.clock());
        OutboxMessage message = copy.event().message();
        this.deliveries = deliveries;
        this.channel = deliveries.channel();
        this.routes = deliveries.routes();
        this.consumer = consumer;
        this.copy = copy;
        this.source = source;
        this.recorded = RecordedFailure.of(message, consumer.name())
                .filter(failure -> copy.isUntried() && honoured.test(failure));
        this.tenant = tenantOf(message).orElse(null);
    }

    private static Optional<String> tenantOf(OutboxMessage copy) {
        return ParkedCopy.tenant(copy).or(() -> TenantNames.of(copy));
    }

    static CallSubject.Kind kindOf(Claimed copy) {
        String error = copy.errorKind().orElse("");
        if (copy.attempts() > 0
                || copy.isReplay()
                || error.equals(Decided.CIRCUIT_OPEN_ERROR)
                || error.equals(Decided.FIRST_CALL_ERROR)) {
            return CallSubject.Kind.RETRY;
        }
        boolean onlyWaited = error.isEmpty() || error.equals(Failed.RUNNING) || error.equals(Failed.RETRY_AFTER);
        if (onlyWaited && RecordedFailure.isDiverted(copy.event().message())) {
            return CallSubject.Kind.DIVERTED_COPY;
        }
        return copy.isRetry() ? CallSubject.Kind.RESUMED_COPY : CallSubject.Kind.NEW_COPY;
    }

    /** Whether a parked copy is a retry that the isolation rules do not admit yet. Does not block. */
    public static boolean isHeldBack(Recipient consumer, Claimed copy, StoreHandle store) {
        if (kindOf(copy) != CallSubject.Kind.RETRY) {
            return false;
        }
        OutboxEvent row = copy.event();
        String tenant = tenantOf(row.message()).orElse(CallSubject.NO_TENANT);
        boolean usesDefaultPool = store.name().equals(Tenants.DEFAULT_STORE);
        var subject = new CallSubject(CallSubject.Kind.RETRY, tenant, usesDefaultPool, row.id(), row::id);
        return new ConsumerTurn(consumer.isolation(), subject).isHeldBack();
    }

    private boolean isRequest() {
        return ReprocessRequest.isMarked(copy.event().message().headers());
    }

    /** The event that a request to reprocess repeats, as it was received. */
    static Envelope requested(OutboxEvent request, ConsumerChannel channel, String source) {
        return ReprocessRequest.event(request, channel.name())
                .map(event -> Envelope.of(event, source))
                .orElseGet(() -> ParkedCopy.restore(request.message(), /* followsSkip= */ false));
    }

    @Override
    protected void runEnded() {
        deliveries.pauseCheck().ran(this);
    }

    @Override
    public boolean hasRecordedResult() {
        return recorded.isPresent();
    }

    @Override
    protected TurnsResult giveTurns(CallSupervision supervision) {
        ConsumerProgress progress = progressOfConsumers().get(0);
        if (recorded.isPresent()) {
            return TurnsResult.after(progress.after(recorded.get()));
        }
        if (!deliveries.pauseCheck().admits(this)) {
            return TurnsResult.RECORDED;
        }
        try {
            if (consumer.isPaused()
                    || deliveries.copiesForOthers().isLeftToOtherNode(consumer, copy.event())
                    || !copy.isUnchanged()) {
                return TurnsResult.RELEASE;
            }
            return TurnsResult.after(deliver(progress, supervision));
        } catch (RuntimeException e) {
            // For example, an operator has repaired the copy's headers wrongly.
            consumer.afterOwnFailure(progress, e);
            return TurnsResult.RECORDED;
        }
    }

    private NextAction deliver(ConsumerProgress progress, CallSupervision supervision) {
        Envelope event = restoreEvent();
        boolean storeWasUnknown = store() == null;
        Route route = route(event);
        tenant = route.owned().tenant();
        if (route.state() == TenantState.RETIRED) {
            deliveries.drop(route);
            return progress.after(CallVerdict.DONE);
        }
        if (storeWasUnknown && store() != null) {
            return progress.after(CallVerdict.NotCalled.STORE_FOUND);
        }
        Optional<CallVerdict> outOfTurn =
                behindTenantsQueue(route).or(this::behindCatchUp).or(this::behindParkedEvent);
        if (outOfTurn.isPresent()) {
            return progress.after(outOfTurn.get());
        }
        NextAction action = call(progress, route, event, supervision);
        boolean handsOver = action.is(NextAction.Type.ACK) && !isRequest();
        return handsOver && !handOver(event.metadata()) ? NextAction.RELEASED : action;
    }

    /** Returns the event as the consumer would have received it. */
    private Envelope restoreEvent() {
        OutboxEvent row = copy.event();
        if (isRequest()) {
            return channel.identify(requested(row, channel, source));
        }
        boolean followsSkip = copy.store().parking().get().followsSkip(row, consumer.name());
        return channel.identify(ParkedCopy.restore(row.message(), followsSkip));
    }

    /** Finds the event's tenant and store. A local event's store is the one that has its copy. */
    private Route route(Envelope event) {
        if (channel.isLocal()) {
            return routes.admit(routes.identify(ChannelDeliveries.relayed(event)), copy.store());
        }
        return routes.admit(routes.identify(event), null);
    }

    /** A copy that was parked while its tenant was unknown waits for the older ones that are parked under that tenant. */
    private Optional<CallVerdict> behindTenantsQueue(Route route) {
        ConsumerParking parking = consumer.parking();
        boolean behind = routes.hasTenants()
                && parking != null
                && parking.order()
                        .followsOwnQueue(route, copy.store(), copy.event().message());
        return behind ? waitBecause("Earlier events of its aggregate are parked under its tenant.") : Optional.empty();
    }

    /** A copy waits for its aggregate's earlier events that a catch-up has yet to deliver. */
    private Optional<CallVerdict> behindCatchUp() {
        boolean behind = !isRequest()
                && consumer.consumer().isIdempotent()
                && copy.store().parking().get().followsMissed(copy.event());
        return behind ? waitBecause(ReprocessRequest.BEHIND_CATCH_UP) : Optional.empty();
    }

    /** A missed event waits for its aggregate's earlier events that are parked. */
    private Optional<CallVerdict> behindParkedEvent() {
        OutboxEvent request = copy.event();
        OutboxMessage message = request.message();
        if (!ReprocessRequest.mayFollowParked(message.headers())) {
            return Optional.empty();
        }
        long own =
                ReprocessRequest.sequence(message.headers()).map(Long::valueOf).orElse(0L);
        var key = new AggregateKey(request.channel(), message.aggregateType(), message.aggregateId());
        boolean behind = copy.store().parking().get().first(key, 1).stream()
                .flatMap(first -> first.position().stream())
                .anyMatch(first -> first.sequence() < own);
        return behind ? waitBecause("An earlier event of its aggregate is parked.") : Optional.empty();
    }

    private Optional<CallVerdict> waitBecause(String reason) {
        Exception cause = new RetryAfterException(reason, BEHIND_OWN_QUEUE);
        return Optional.of(new Failure(CallVerdict.Kind.WAIT, consumer.name(), cause, BEHIND_OWN_QUEUE));
    }

    private NextAction call(ConsumerProgress progress, Route route, Envelope event, CallSupervision supervision) {
        OutboxEvent row = copy.event();
        if (ParkedCopy.FOR_OTHER_NODE.equals(row.message().headers().get(ParkedCopy.TAKEN_BY))) {
            progress.markTakenElsewhere();
        }
        CallSubject subject = Recipient.subject(kindOf(copy.claimed()), route, row.id());
        boolean repeats = ReprocessRequest.repeatsEffect(row.message().headers());
        NextAction action = consumer.call(
                progress, route, subject, repeats ? Optional.of(row.id()) : Optional.empty(), supervision);
        consumer.log().recovery(progress, event, copy);
        if (progress.isDone()) {
            deliveries.copiesForOthers().warnIfSkipped(consumer, row.message(), event);
        }
        return action;
    }

    /**
     * Parks the delivered copy for the consumers that were added for its type after it was parked, and so have none of their own.
     * Returns false if an operator has removed or changed the copy meanwhile.
     */
    private boolean handOver(EventMetadata event) {
        OutboxMessage message = copy.event().message();
        boolean failsUnknown = channel.settings().unknownTypes() == UnknownTypes.FAIL;
        for (Recipient other : deliveries.recipients()) {
            ConsumerParking parking = other.parking();
            if (parking == null
                    || other.equals(consumer)
                    || !ParkedCopy.mayBeOwedTo(message, other.name(), failsUnknown)) {
                continue;
            }
            String method = other.methodFor(event).orElse(null);
            if (method != null
                    && parking.park(
                                    copy.store(),
                                    ParkedCopy.forAnother(message, parking.channel(), method),
                                    copy.event())
                            .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public @Nullable String tenant() {
        return tenant;
    }

    @Override
    public @Nullable StoreHandle store() {
        return routes.lastStoreOf(tenant);
    }
}
