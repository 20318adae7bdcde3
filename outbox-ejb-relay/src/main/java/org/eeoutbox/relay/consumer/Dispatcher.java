package org.eeoutbox.relay.consumer;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.jspecify.annotations.Nullable;

/**
 * Knows the consumers of each channel, and which of their methods take an event. Methods that share a
 * {@linkplain Call#consumer name} are one consumer. Thread-safe.
 */
public final class Dispatcher {

    /** One channel's methods by consumer, in the order in which they are called. */
    record Consumers(
            ConsumerSettings settings,
            RetryPolicies retries,
            boolean local,
            Map<String, List<ConsumerBean>> byName,
            @Nullable ChannelDeserializer deserializer) {

        Stream<ConsumerBean> methods() {
            return byName.values().stream().flatMap(List::stream);
        }
    }

    private final Map<String, Consumers> channels;
    private final Declarations declarations;
    private final ConsumerSupport support;
    private final EventKnowledge knowledge;
    private final Invoker invoker;
    private final Optional<Tenancy> tenancy;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final Set<String> warnedOfConnectJson = ConcurrentHashMap.newKeySet();

    Dispatcher(Map<String, Consumers> channels, Declarations declarations, Instance<Object> beans, Config config) {
        if (beans.select(ConsumerSupport.class).isUnsatisfied()) {
            throw new OutboxConfigurationException("Typed consumers need outbox-jpa. Add it to the application.");
        }
        this.channels = channels;
        this.declarations = declarations;
        this.support = beans.select(ConsumerSupport.class).get();
        this.knowledge = new EventKnowledge(declarations.facts().fired(), config, support);
        Requests requests = new Requests(beans);
        this.invoker = new Invoker(beans, requests, support, config);
        this.tenancy = Tenancy.of(beans, requests);
    }

    /** The channels that have consumers, as {@code @Incoming} names them. */
    public Set<String> channels() {
        return Set.copyOf(channels.keySet());
    }

    /** The names of a channel's consumers. */
    public List<String> consumers(String channel) {
        return List.copyOf(of(channel).byName().keySet());
    }

    /** The events that a consumer's methods take. */
    public List<EventSelector.Choice> choices(String channel, String consumer) {
        return requireNonNull(of(channel).byName().get(consumer)).stream()
                .flatMap(each -> each.selector().choices().stream())
                .toList();
    }

    /** What the dispatcher was planned from. */
    public Declarations declarations() {
        return declarations;
    }

    /** How a channel's consumers are served. */
    public ConsumerSettings settings(String channel) {
        return of(channel).settings();
    }

    /** How the failures of a channel's consumers are retried. */
    public RetryPolicies retries(String channel) {
        return of(channel).retries();
    }

    /** Whether a channel's events come from the application's own outbox. */
    public boolean isLocal(String channel) {
        return of(channel).local();
    }

    /** How a channel reads the messages of other producers, of which a local one has none. */
    public ForeignFormat foreign(String channel) {
        return isLocal(channel)
                ? ForeignFormat.none(channel)
                : settings(channel).foreign();
    }

    /** Whether a consumer uses the inbox. */
    public boolean isIdempotent(String channel, String consumer) {
        return requireNonNull(of(channel).byName().get(consumer)).stream()
                .anyMatch(each -> each.traits().idempotent());
    }

    /** The inbox's part of consuming. */
    public ConsumerSupport support() {
        return support;
    }

    /** Empty unless the application has a {@code Tenants} bean. */
    public Optional<Tenancy> tenancy() {
        return tenancy;
    }

    /** Decrypts and deserializes a payload, without upcasting. A tombstone gives null. */
    public <T> @Nullable T decode(Envelope event, Class<T> type) {
        return type.cast(invoker.decode(event, type, 0));
    }

    /** Decrypts, upcasts and deserializes a payload, as for a call. A tombstone gives null. */
    public @Nullable Object decode(Envelope event, EventSelector.Choice choice) {
        return invoker.decode(event, choice.javaType(), choice.version());
    }

    /**
     * The calls that one consumer gets for an event.
     *
     * @param event unwrapped, if it was a structured CloudEvent or in Kafka Connect's envelope
     * @param methods empty if the consumer does not take the event
     */
    public record Selection(Envelope event, List<Invocation> methods) {}

    /** Prepares the calls of those of a consumer's methods that take an event. May block, for a schema registry. */
    public Selection select(String channel, String consumer, Envelope received, TenantScope tenant, Attempt attempt) {
        Consumers all = of(channel);
        List<ConsumerBean> methods = requireNonNull(all.byName().get(consumer));
        Envelope event = open(channel, withKnownId(channel, consumer, unwrap(received), tenant));
        Map<ConsumerBean, EventSelector.Choice> selected = new LinkedHashMap<>();
        methods.forEach(
                each -> select(each, methods.size(), event.metadata()).ifPresent(choice -> selected.put(each, choice)));
        if (selected.isEmpty()) {
            checkUnknownType(all, consumer, event.metadata());
        }
        // Before the call, whose timeout would blame the event for a slow registry.
        Envelope deserialized = deserialize(all.deserializer(), event, selected.values(), tenant);
        RetryPolicy policy = all.retries().of(consumer);
        List<Invocation> calls = new ArrayList<>(selected.size());
        selected.forEach((target, choice) -> {
            CallOutcome outcome = new CallOutcome(
                    target.consumer().method(),
                    policy::hasRuleFor,
                    all.settings().abortPolicy());
            Envelope taken = takesBytes(choice) ? event : deserialized;
            if (foreign(channel).connectJson().orElse(true)) {
                taken = invoker.dataFor(taken, choice.javaType());
            }
            Call call = new Call(channel, consumer, target.traits().name(), taken, outcome);
            calls.add(new Invocation(invoker, target, choice, call, attempt));
        });
        return new Selection(event, calls);
    }

    /** Moves a consumer's order check past an event that it does not take. Only if there is one does the event need a tenant. */
    public void skip(String channel, String consumer, EventMetadata event, TenantScope tenant) {
        if (isIdempotent(channel, consumer) && (tenancy.isEmpty() || support.checksOrder(event, consumer))) {
            tenant.run(() -> support.skip(event, consumer));
        }
    }

    /** For work that opens the persistence context, whose callbacks may use request-scoped beans. */
    public boolean inRequest(BooleanSupplier work) {
        return invoker.requests().within(work::getAsBoolean);
    }

    /** An event that the inbox has under its former id keeps that id, and so stays a duplicate. */
    private Envelope withKnownId(String channel, String consumer, Envelope event, TenantScope tenant) {
        return foreign(channel)
                .withFormerId(event)
                .filter(former -> isIdempotent(channel, consumer)
                        && tenant.call(() -> support.hasProcessed(former.metadata(), consumer)))
                .orElse(event);
    }

    /** A class that is read from Kafka Connect's envelope would silently have empty fields. */
    private Envelope open(String channel, Envelope event) {
        ForeignFormat format = foreign(channel);
        if (format.overlooksConnectJson(event) && warnedOfConnectJson.add(channel)) {
            ConsumerLog.CONNECTOR_WARNING.log(
                    null,
                    channel,
                    "a payload is still wrapped by Kafka Connect's JsonConverter. Set '"
                            + Setting.CONSUMER_CONNECT_JSON.key(channel)
                            + "' to true to unwrap it, or to false if they read it as it is.");
        }
        return format.open(event);
    }

    /** A structured CloudEvent has attributes of its own, which lack a derived tenant. */
    private Envelope unwrap(Envelope received) {
        Envelope event = support.unwrap(received);
        return tenancy.flatMap(any -> received.metadata().tenant())
                .map(tenant -> WithTenant.of(event, tenant))
                .orElse(event);
    }

    /** Why a consumer's calls cannot share a transaction, as far as its declaration shows. */
    public Optional<String> whyNoBatches(String channel, String consumer) {
        for (ConsumerBean each : requireNonNull(of(channel).byName().get(consumer))) {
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

    /** A plain producer of Avro or Protobuf sends no event type, which is not needed where there is only one class. */
    private Optional<EventSelector.Choice> select(ConsumerBean method, int methods, EventMetadata event) {
        List<EventSelector.Choice> choices = method.selector().choices();
        return methods == 1
                        && choices.size() == 1
                        && invoker.isGenerated(choices.get(0).javaType())
                        && event.attribute("type").isEmpty()
                ? Optional.of(choices.get(0))
                : method.selector().select(event);
    }

    private Envelope deserialize(
            @Nullable ChannelDeserializer deserializer,
            Envelope event,
            Collection<EventSelector.Choice> choices,
            TenantScope tenant) {
        return deserializer == null
                        || choices.stream().allMatch(Dispatcher::takesBytes)
                        || invoker.isEncrypted(event.metadata())
                ? event
                : deserializer.apply(event, tenant);
    }

    private static boolean takesBytes(EventSelector.Choice choice) {
        return choice.javaType().equals(byte[].class);
    }

    /** Releases the channels' own deserializers, once no more events are delivered. */
    public void closeDeserializers() {
        channels.values().stream()
                .flatMap(each -> Stream.ofNullable(each.deserializer()))
                .forEach(ChannelDeserializer::close);
    }

    /** How the first of a channel's methods that takes exactly this class selects its events. */
    public Optional<EventSelector.Choice> choiceOf(String channel, Class<?> type) {
        return Stream.ofNullable(channels.get(channel))
                .flatMap(Consumers::methods)
                .flatMap(each -> each.selector().choices().stream())
                .filter(choice -> choice.javaType().equals(type))
                .findFirst();
    }

    /** The first of a consumer's methods that takes an event. Throws if it selects by a type that the event lacks. */
    public Optional<String> methodFor(String channel, String consumer, EventMetadata event) {
        return requireNonNull(of(channel).byName().get(consumer)).stream()
                .filter(each -> each.selector().select(event).isPresent())
                .map(each -> each.consumer().name())
                .findFirst();
    }

    private void checkUnknownType(Consumers all, String consumer, EventMetadata event) {
        if (all.methods().anyMatch(each -> each.selector().select(event).isPresent())) {
            return;
        }
        ConsumerSettings settings = all.settings();
        if (settings.unknownTypes() == UnknownTypes.FAIL) {
            throw new OutboxMessageException("No consumer of channel '" + settings.channel()
                    + "' takes events of type '"
                    + ConsumerLog.printable(event.type()) + "'. Add one, or set '" + settings.key("unknown-types")
                    + "' to 'skip'.");
        }
        if (all.byName().keySet().iterator().next().equals(consumer)) {
            ConsumerLog skipped = all.local() ? ConsumerLog.UNDELIVERED : ConsumerLog.UNKNOWN_TYPE;
            skipped.limited(
                    limiter,
                    settings.channel(),
                    null,
                    event.attribute("id").orElse("without id"),
                    settings.channel(),
                    event.type());
        }
    }

    /** Why an event of a local channel has to stay for another deployment, if it has to. */
    public Optional<String> whyUnknown(OutboxEvent event) {
        Consumers all = of(event.channel());
        OutboxMessage message = event.message();
        EventMetadata metadata = EventMetadata.of(Map.of("type", message.type()), message.headers());
        List<EventSelector.Choice> choices = all.methods()
                .flatMap(each -> each.selector().select(metadata).stream())
                .toList();
        boolean unknown;
        if (choices.isEmpty()) {
            unknown = switch (all.settings().unknownTypes()) {
                case KEEP -> true;
                case SKIP -> false;
                case AUTO, FAIL -> !knowledge.isOwn(event);
            };
        } else {
            unknown = choices.stream().anyMatch(choice -> choice.version() != 0 && choice.version() < message.version())
                    && !knowledge.isOwn(event);
        }
        return unknown
                ? Optional.of("No consumer of the deployment that found it takes version " + message.version()
                        + " of the type '" + message.type() + "'"
                        + metadata.header(Outboxed.SUBTYPE_HEADER)
                                .map(name -> " (" + name + ")")
                                .orElse("") + ".")
                : Optional.empty();
    }

    /** Shows a channel's consumers as failing in the metrics. */
    public void reportFailure(String channel) {
        of(channel)
                .methods()
                .flatMap(each -> each.consumer().idempotentName().stream())
                .distinct()
                .forEach(support::failed);
    }

    private Consumers of(String channel) {
        Consumers found = channels.get(channel);
        if (found == null) {
            throw new OutboxConfigurationException("The channel '" + channel
                    + "' has no typed consumer. Channels with typed consumers: " + channels.keySet() + ".");
        }
        return found;
    }
}
