package org.eeoutbox.relay.consumer;

import static org.eeoutbox.relay.consumer.PayloadDecoder.isParsed;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.payload.HeapLimit;

/**
 * One consumer of one channel: the methods that share a {@linkplain Call#consumer name}, its retry policy and its inbox. Immutable.
 *
 * <p>With manual acks and no inbox, a call lasts until the ack or nack.
 */
public final class TypedConsumer {

    /**
     * The calls that a consumer gets for an event.
     *
     * @param event unwrapped, if it was a structured CloudEvent or in Kafka Connect's envelope
     * @param calls empty if none of the consumer's methods accepts the event
     * @param keyed the number of leading calls that always store the event's inbox key when they succeed, which a
     *     method with a {@code @Fallback} does not
     */
    public record Selection(Envelope event, List<Call> calls, int keyed) {}

    private final ConsumerChannel channel;
    private final String name;
    private final List<ConsumerBean> methods;
    private final RetryPolicy policy;
    private final ConsumerContext context;
    private final ConsumerSupport inbox;
    private final boolean idempotent;

    TypedConsumer(
            ConsumerChannel channel,
            String name,
            List<ConsumerBean> methods,
            RetryPolicy policy,
            ConsumerContext context) {
        this.channel = channel;
        this.name = name;
        this.methods = List.copyOf(methods);
        this.policy = policy;
        this.context = context;
        this.inbox = context.support();
        this.idempotent = methods.stream().anyMatch(each -> each.traits().idempotent());
    }

    public ConsumerChannel channel() {
        return channel;
    }

    public String name() {
        return name;
    }

    /** Returns the names of this consumer's methods, in the form that {@link #methodFor} returns. */
    public Set<String> methodNames() {
        return methods.stream().map(each -> each.traits().name()).collect(Collectors.toSet());
    }

    public RetryPolicy policy() {
        return policy;
    }

    /** Whether any of this consumer's methods is {@code @Idempotent}, and so uses the inbox. */
    public boolean isIdempotent() {
        return idempotent;
    }

    /**
     * Whether every node may call this consumer with the same events, as for a view in memory. The settings do not show
     * whether each node has its own consumer group, so this includes any broker's consumer with {@code
     * on-failure=retry} and no inbox.
     */
    public boolean mayBeView() {
        boolean onlyRetries = channel.settings().onFailure() == ConsumerSettings.OnFailure.RETRY;
        return channel.isView() || (!channel.isLocal() && !idempotent && onlyRetries);
    }

    /** Whether none of the application's code precedes the inbox in a call, so that the call can wait there for its turn. */
    public boolean canBePrepared() {
        return methods.stream().allMatch(each -> each.traits().beginsInInbox());
    }

    /** Whether a transaction that has waited sees what was committed meanwhile. May block. */
    public boolean seesLaterCommits() {
        return inbox.isReadCommitted();
    }

    List<ConsumerBean> methods() {
        return methods;
    }

    /** Returns the event types, versions and classes that this consumer's methods accept. */
    public List<EventSelector.Choice> choices() {
        return methods.stream()
                .flatMap(each -> each.selector().choices().stream())
                .toList();
    }

    /** Returns the event types that this consumer accepts; empty if one of its methods accepts all types. */
    public Optional<Set<String>> types() {
        Set<String> types = new HashSet<>();
        for (EventSelector.Choice choice : choices()) {
            String type = choice.type();
            if (type == null) {
                return Optional.empty();
            }
            types.add(type);
        }
        return Optional.of(types);
    }

    /** The other names that this consumer would have without {@code @Idempotent}, which are those of its classes. */
    public Set<String> namesWithoutInbox() {
        Set<String> classNames = new HashSet<>();
        methods.forEach(each -> classNames.add(each.consumer().beanClass().getSimpleName()));
        channel.consumers().forEach(each -> classNames.remove(each.name()));
        return Set.copyOf(classNames);
    }

    /** Describes this consumer's event types for other nodes, so that they can report the events that it misses. */
    public List<MissedEvents.Interest> interests(MissedEvents.Transport transport) {
        boolean once = methods.stream().allMatch(each -> each.traits().alwaysStoresKey());
        return types().orElse(Set.of(MissedEvents.ANY_TYPE)).stream()
                .map(type -> new MissedEvents.Interest(
                        new MissedEvents.Events(channel.name(), type), name, once, transport, namesWithoutInbox()))
                .toList();
    }

    /**
     * Returns the name of this consumer's first method that accepts an event. Throws if a method selects by type and
     * the event has none.
     */
    public Optional<String> methodFor(EventMetadata event) {
        return methods.stream()
                .filter(each -> each.selector().select(event).isPresent())
                .map(each -> each.traits().name())
                .findFirst();
    }

    /** Prepares a call for each method that accepts an event. May block on a schema registry. */
    public Selection select(Envelope received, TenantScope tenant, Attempt attempt) {
        Envelope event = channel.open(withKnownId(unwrap(received), tenant));
        Envelope deserialized = null;
        List<Call> calls = new ArrayList<>(1);
        int keyed = 0;
        for (ConsumerBean method : methods) {
            EventSelector.Choice choice = choose(method, event.metadata()).orElse(null);
            if (choice == null) {
                continue;
            }
            Envelope taken = event;
            if (event.payload() instanceof byte[] payload) {
                (isParsed(choice.javaType()) ? HeapLimit.PARSE : HeapLimit.RECEIVE).check(payload);
            }
            if (!choice.javaType().equals(byte[].class)) {
                // The payload is deserialized before the call, whose timeout would blame the event for a slow schema
                // registry.
                deserialized = deserialized == null ? channel.deserialize(event, tenant) : deserialized;
                taken = deserialized;
            }
            if (keyed == calls.size() && method.traits().alwaysStoresKey()) {
                keyed++;
            }
            calls.add(prepare(method, choice, taken, attempt));
        }
        return new Selection(event, calls, keyed);
    }

    private Call prepare(ConsumerBean method, EventSelector.Choice choice, Envelope taken, Attempt attempt) {
        Envelope event = channel.foreign().connectJson().orElse(true)
                ? context.decoder().dataFor(taken, choice.javaType())
                : taken;
        CallOutcome outcome = new CallOutcome(
                method.consumer().method(),
                policy::hasRuleFor,
                channel.settings().abortPolicy(),
                channel.settings().timeout().orElse(null));
        return new Call(
                channel.name(),
                name,
                method.traits().name(),
                event,
                outcome,
                tenant -> method.call(context, choice, event, outcome, attempt, tenant));
    }

    /**
     * Chooses the Java type as which a method gets an event. A plain Avro or Protobuf producer sends no event type,
     * which is accepted if the consumer has only one generated class.
     */
    private Optional<EventSelector.Choice> choose(ConsumerBean method, EventMetadata event) {
        List<EventSelector.Choice> choices = method.selector().choices();
        boolean onlyClass = methods.size() == 1
                && choices.size() == 1
                && context.decoder().isGenerated(choices.get(0).javaType());
        return onlyClass && event.attribute("type").isEmpty()
                ? Optional.of(choices.get(0))
                : method.selector().select(event);
    }

    /**
     * Unwraps a structured-mode CloudEvent. A derived tenant is added again, since the envelope's attributes lack it.
     */
    private Envelope unwrap(Envelope received) {
        Envelope event = inbox.unwrap(received);
        return context.tenancy()
                .flatMap(any -> received.metadata().tenant())
                .map(tenant -> WithTenant.of(event, tenant))
                .orElse(event);
    }

    /** Returns the event with the id that release 5 gave it, if the inbox has that id, so that it stays a duplicate. */
    private Envelope withKnownId(Envelope event, TenantScope tenant) {
        return channel.foreign()
                .withFormerId(event)
                .filter(former -> idempotent && hasProcessed(former.metadata(), tenant))
                .orElse(event);
    }

    /** Whether the inbox has an event's key. */
    public boolean hasProcessed(EventMetadata event, TenantScope tenant) {
        return tenant.call(() -> inbox.hasProcessed(event, channel.name(), name));
    }

    /** Whether this consumer has {@code order=reject}, so that an event waits for a missing predecessor. */
    public boolean rejectsGaps() {
        return idempotent && inbox.rejectsGaps(name);
    }

    /** Makes the inbox wait for this event before its successors, even if the inbox does not know the aggregate yet. */
    public void expect(EventMetadata event, TenantScope tenant) {
        tenant.run(() -> inbox.expect(event, channel.name(), name));
    }

    /**
     * Advances the inbox's sequence past an event that this consumer does not accept. The event needs a tenant only if
     * its order is checked.
     */
    public void skip(EventMetadata event, TenantScope tenant) {
        if (idempotent && (context.tenancy().isEmpty() || inbox.checksOrder(event, name))) {
            tenant.run(() -> inbox.skip(event, channel.name(), name));
        }
    }

    /**
     * Advances the inbox's sequence past a failed event that will not be retried, so that its successors are not
     * rejected.
     */
    public void drop(EventMetadata event, TenantScope tenant) {
        tenant.run(() -> inbox.drop(event, channel.name(), name));
    }

    /** Counts a failure that the inbox has not seen, since the call did not reach it. */
    public void countFailure() {
        if (idempotent) {
            inbox.failed(name);
        }
    }

    /**
     * Prepares a batch's transaction for this consumer. Runs in a request context, since that opens the persistence
     * context, whose callbacks may use request-scoped beans.
     */
    public void begin(SharedTransaction batch, TenantScope tenant) {
        tenant.call(() -> context.requests().within(() -> {
            batch.begin(name, channel.settings().slowAfter());
            return true;
        }));
    }

    /** Returns why this consumer's annotations rule out batches; empty if they allow them. */
    public Optional<String> whyNoBatches() {
        for (ConsumerBean each : methods) {
            String method = each.traits().name();
            if (!each.traits().idempotent()) {
                return Optional.of(method + " is not @Idempotent");
            }
            if (each.consumer().isWriteLockedSingleton()) {
                return Optional.of(
                        method + " belongs to a @Singleton EJB, whose lock could deadlock with a batch's row locks");
            }
            if (each.traits().hasFallback() || each.consumer().signature().hasFaultTolerance("Retry")) {
                return Optional.of(method + " has @Retry or @Fallback, which need a transaction for each attempt");
            }
        }
        return Optional.empty();
    }
}
