package org.eeoutbox.relay.consumer;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.CallOutcome;
import org.eeoutbox.internal.ConfigReader;
import org.eeoutbox.internal.ConsumerSupport;
import org.eeoutbox.internal.CurrentDelivery;
import org.eeoutbox.internal.Envelope;
import org.eeoutbox.internal.LogLimiter;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.Upcaster;
import org.jspecify.annotations.Nullable;

/** Hands events to the consumers of their channel, wherever they come from. Thread-safe. */
public final class Dispatcher {

    private final Map<String, List<ConsumerBean>> consumers;
    private final Map<String, UnknownTypes> unknownTypes = new HashMap<>();
    private final Instance<RequestContextController> requests;
    private final BeanManager beanManager;
    private final ConsumerSupport support;
    private final PayloadDecoder decoder;
    private final Redaction redaction;
    private final Set<String> local;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    private enum UnknownTypes {
        SKIP,
        FAIL
    }

    Dispatcher(Map<String, List<ConsumerBean>> consumers, Set<String> local, Instance<Object> beans, Config config) {
        if (beans.select(ConsumerSupport.class).isUnsatisfied()) {
            throw new OutboxConfigurationException("Typed consumers need outbox-jpa. Add it to the application.");
        }
        this.consumers = consumers;
        this.local = local;
        this.requests = beans.select(RequestContextController.class);
        this.beanManager = beans.select(BeanManager.class).get();
        this.support = beans.select(ConsumerSupport.class).get();
        Instance<PayloadDeserializer> custom = beans.select(PayloadDeserializer.class);
        List<PayloadProtector> protectors = Stream.concat(
                        beans.select(PayloadProtector.class).stream(), AesGcmProtector.of(config).stream())
                .toList();
        this.redaction = new Redaction(protectors);
        this.decoder = new PayloadDecoder(
                protectors, beans.select(Upcaster.class), custom.isUnsatisfied() ? support::fromJson : custom.get());
        for (String channel : consumers.keySet()) {
            unknownTypes.put(
                    channel,
                    new ConfigReader(config).choice(unknownTypesKey(channel), UnknownTypes.SKIP, "'skip' or 'fail'"));
        }
    }

    static String unknownTypesKey(String channel) {
        return "outbox.consumer." + channel + ".unknown-types";
    }

    /** The channels that have consumers, as {@code @Incoming} names them. */
    public Set<String> channels() {
        return Set.copyOf(consumers.keySet());
    }

    /** Decrypts and deserializes a payload, without upcasting. A tombstone gives null. */
    public <T> @Nullable T decode(Envelope event, Class<T> type) {
        return type.cast(decoder.decode(event, type, 0));
    }

    /** Reads a connector's {@code Message}, and {@linkplain #dispatch dispatches} it. Neither acks nor nacks it. */
    public void dispatchMessage(String channel, Object message) throws Exception {
        dispatch(channel, prepare(idempotentNames(channel), () -> support.read(message)));
    }

    /**
     * Calls each consumer that takes the event, once and on this thread, also if an earlier one has thrown.
     *
     * @throws Exception what the first failing consumer has thrown; for an encrypted event, a {@link RedactedException}
     */
    public void dispatch(String channel, Envelope event) throws Exception {
        Set<String> uninterested = idempotentNames(channel);
        Map<ConsumerBean, EventSelector.Choice> selected =
                prepare(uninterested, () -> select(channel, event.metadata()));
        List<Throwable> failures = new ArrayList<>();
        for (var each : selected.entrySet()) {
            ConsumerMethod consumer = each.getKey().consumer();
            consumer.idempotentName().ifPresent(uninterested::remove);
            try {
                deliver(each.getKey(), each.getValue(), event);
            } catch (Exception | Error e) {
                ConsumerLog.FAILED.limited(
                        limiter,
                        consumer.name(),
                        e,
                        consumer.name(),
                        event.metadata().attribute("id").orElse("without id"),
                        channel);
                failures.add(e);
            }
        }
        for (String name : uninterested) {
            try {
                support.skip(event.metadata(), name);
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty() && failures.get(0) instanceof Error error) {
            throw error;
        } else if (!failures.isEmpty()) {
            throw (Exception) failures.get(0);
        }
    }

    /** Identifies the event in a connector's {@code Message} for the log. Never throws. */
    public String idOf(Object message) {
        try {
            return support.read(message).metadata().id();
        } catch (RuntimeException e) {
            return "without id";
        }
    }

    /** Shows a channel's consumers as failing in the metrics. */
    public void reportFailure(String channel) {
        idempotentNames(channel).forEach(support::failed);
    }

    private Map<ConsumerBean, EventSelector.Choice> select(String channel, EventMetadata event) {
        Map<ConsumerBean, EventSelector.Choice> selected = new LinkedHashMap<>();
        consumersOf(channel)
                .forEach(each -> each.selector().select(event).ifPresent(choice -> selected.put(each, choice)));
        if (selected.isEmpty()) {
            if (unknownTypes.get(channel) == UnknownTypes.FAIL) {
                throw new OutboxMessageException("No consumer of channel '" + channel + "' takes events of type '"
                        + ConsumerLog.printable(event.type()) + "'. Add one, or set '" + unknownTypesKey(channel)
                        + "' to 'skip'.");
            }
            ConsumerLog skipped = local.contains(channel) ? ConsumerLog.UNDELIVERED : ConsumerLog.UNKNOWN_TYPE;
            skipped.limited(limiter, channel, null, event.id(), channel, event.type());
        }
        return selected;
    }

    private void deliver(ConsumerBean target, EventSelector.Choice choice, Envelope event) throws Exception {
        RequestContextController request = requests.get();
        request.activate();
        try {
            Optional<Object> payload = prepare(
                    target.consumer().idempotentName().stream().toList(),
                    () -> Optional.ofNullable(decoder.decode(event, choice.javaType(), choice.version())));
            Method method = target.consumer().method();
            target.call(
                    beanManager,
                    support,
                    payload.orElse(null),
                    new CurrentDelivery(method, event.metadata(), new CallOutcome(method)));
        } catch (Throwable e) {
            if (redaction.appliesTo(event.metadata(), e)) {
                throw RedactedException.of(e);
            }
            throw e;
        } finally {
            request.deactivate();
            requests.destroy(request);
        }
    }

    /** Counts a failure that the inbox does not see, because it comes before the call. */
    private <T> T prepare(Collection<String> names, Supplier<T> step) {
        try {
            return step.get();
        } catch (RuntimeException e) {
            names.forEach(support::failed);
            throw e;
        }
    }

    private Set<String> idempotentNames(String channel) {
        return consumersOf(channel).stream()
                .flatMap(each -> each.consumer().idempotentName().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<ConsumerBean> consumersOf(String channel) {
        List<ConsumerBean> found = consumers.get(channel);
        if (found == null) {
            throw new OutboxConfigurationException("The channel '" + channel
                    + "' has no typed consumer. Channels with typed consumers: " + consumers.keySet() + ".");
        }
        return found;
    }
}
