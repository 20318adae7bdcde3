package org.eeoutbox.relay.consumer;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.Upcaster;
import org.jspecify.annotations.Nullable;

/** What every {@link Invocation} needs of the application: its beans, and how to decode payloads and redact failures. Thread-safe. */
final class Invoker {

    private final Requests requests;
    private final BeanManager beanManager;
    private final ConsumerSupport support;
    private final PayloadDecoder decoder;
    private final Redaction redaction;
    private final PayloadFormats formats = PayloadFormats.load(ApplicationLoader.of(Invoker.class));

    Invoker(Instance<Object> beans, Requests requests, ConsumerSupport support, Config config) {
        this.requests = requests;
        this.beanManager = beans.select(BeanManager.class).get();
        this.support = support;
        Instance<PayloadDeserializer> custom = beans.select(PayloadDeserializer.class);
        List<PayloadProtector> protectors = Stream.concat(
                        beans.select(PayloadProtector.class).stream(), AesGcmProtector.of(config).stream())
                .toList();
        this.redaction = new Redaction(protectors);
        PayloadDeserializer deserializer = custom.isUnsatisfied() ? support::fromJson : custom.get();
        RenameWatch renames = custom.isUnsatisfied() ? new RenameWatch(support::compare) : RenameWatch.of(deserializer);
        this.decoder = new PayloadDecoder(protectors, beans.select(Upcaster.class), formats, deserializer, renames);
    }

    boolean isGenerated(Type type) {
        return !formats.all().isEmpty()
                && formats.ofGenerated(ConsumerMethod.raw(type)).isPresent();
    }

    boolean isEncrypted(EventMetadata event) {
        return decoder.isEncrypted(event);
    }

    @Nullable
    Object decode(Envelope event, Type type, int version) {
        return decoder.decode(event, type, version);
    }

    Envelope dataFor(Envelope event, Type type) {
        return decoder.dataFor(event, type);
    }

    Requests requests() {
        return requests;
    }

    BeanManager beanManager() {
        return beanManager;
    }

    ConsumerSupport support() {
        return support;
    }

    Throwable redact(EventMetadata event, Throwable failure) {
        return redaction.appliesTo(event, failure) ? RedactedException.of(failure) : failure;
    }

    /** Counts a failure that the inbox does not see, because it comes before the call. */
    @Nullable
    Object payload(ConsumerBean target, EventSelector.Choice choice, Envelope event) {
        try {
            return decoder.decode(event, choice.javaType(), choice.version());
        } catch (RuntimeException e) {
            Optional<EventSelector.Choice> base = target.selector().fallback(choice, event.metadata());
            if (base.isPresent()) {
                return payload(target, base.get(), event);
            }
            target.consumer().idempotentName().ifPresent(support::failed);
            throw e;
        }
    }
}
