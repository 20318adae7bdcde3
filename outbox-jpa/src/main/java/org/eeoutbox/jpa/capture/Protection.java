package org.eeoutbox.jpa.capture;

import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.payload.ExposedField;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.jpa.payload.ClassChecks;
import org.eeoutbox.jpa.payload.ExposedFieldCheck;
import org.eeoutbox.jpa.payload.PayloadInspector;
import org.eeoutbox.jpa.payload.SizeLimit;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadFormat;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;

/** Lets sensitive events be serialised in protected form only. Safe for use by several threads. */
final class Protection {

    private static final String CURE = " is marked @Sensitive, but no encryption is configured. Set '"
            + AesGcmProtector.KEYS_KEY + "', or add a bean of type " + PayloadProtector.class.getName() + ".";

    private final PayloadSerializer serializer;
    private final Optional<PayloadSerializer> protecting;
    private final MarkedContent content;
    private final Optional<? extends PayloadProtector> protector;
    private final boolean strict;
    private final PayloadInspector inspector;
    private final ClassChecks checks;

    Protection(PayloadSerializer serializer, Optional<? extends PayloadProtector> protector) {
        this(serializer, protector, false);
    }

    Protection(PayloadSerializer serializer, Optional<? extends PayloadProtector> protector, boolean strict) {
        this(serializer, protector, strict, new MarkedContent(Sensitive.class));
    }

    Protection(
            PayloadSerializer serializer,
            Optional<? extends PayloadProtector> protector,
            boolean strict,
            MarkedContent content) {
        this(serializer, protector, strict, content, fields -> {});
    }

    private Protection(
            PayloadSerializer serializer,
            Optional<? extends PayloadProtector> protector,
            boolean strict,
            MarkedContent content,
            Consumer<Collection<ExposedField>> exposedCheck) {
        this.content = content;
        this.protector = protector;
        this.strict = strict;
        this.inspector = new PayloadInspector(serializer instanceof JsonbPayloadSerializer, strict, exposedCheck);
        this.checks = new ClassChecks(serializer, inspector);
        this.serializer = serializer;
        this.protecting = protector.map(found -> new Protecting(serializer, found));
    }

    /** The same protection for the payloads of a format. */
    Protection with(PayloadFormat format) {
        return new Protection(format, protector, strict, content);
    }

    /** Returns a copy that also checks for hidden fields that are published. */
    Protection checking(ExposedFieldCheck exposed) {
        return new Protection(serializer, protector, strict, content, exposed::check);
    }

    /** The check of the classes that the serializer writes. */
    WrittenParts writtenParts(Config config) {
        return new WrittenParts(serializer, inspector, config);
    }

    /** The first sensitive content that a class declares. */
    Optional<String> sensitiveContent(Class<?> eventClass) {
        return generatedParts(eventClass).orElse(Set.of(eventClass)).stream()
                .flatMap(part -> content.of(part).stream())
                .findFirst();
    }

    private Optional<Set<Class<?>>> generatedParts(Class<?> eventClass) {
        return serializer instanceof PayloadFormat format && format.isGenerated(eventClass)
                ? Optional.of(format.parts(eventClass))
                : Optional.empty();
    }

    /** Refuses a class of events at the start of the application. */
    void check(Class<?> eventClass) {
        check(eventClass, true);
    }

    /** Of a class that the application only consumes, it needs only the key. */
    void check(Class<?> eventClass, boolean fired) {
        Problems problems = new Problems();
        if (fired) {
            problems.attempt(() -> checks.deployed(eventClass));
        }
        sensitiveContent(eventClass)
                .filter(found -> protecting.isEmpty())
                .ifPresent(found -> problems.add(found + CURE));
        problems.throwIfAny();
    }

    /** Checks an event, and the first of each class further, once its payload has been written. */
    void written(Object event, Set<Class<?>> classes) {
        checks.checkOrder(event, classes);
        checks.fired(event);
    }

    /** What an event is to be serialised by; its class may be one that nobody has seen at the start. */
    PayloadSerializer serializerOf(Object event) {
        return isProtected(classesOf(event)) ? protecting.orElseThrow() : serializer;
    }

    /** Writes an event whose values have these classes. The outbox's own serializers also get the {@link FieldsHeader}. */
    OutboxMessage message(EventType type, Object event, Set<Class<?>> classes) {
        boolean encrypted = isProtected(classes);
        if (!(serializer instanceof InspectedSerializer inspected)) {
            return type.message(event, encrypted ? protecting.orElseThrow() : serializer);
        }
        DescribedPayload payload = new DescribedPayload(inspected, classes, encrypted ? protector.orElseThrow() : null);
        return type.message(event, payload);
    }

    /** Limits a write by the outbox's own serializers. An application's serializer may call them, and then compress the result. */
    OutboxMessage limited(EventType type, int maxBytes, Supplier<OutboxMessage> write) {
        if (!(serializer instanceof InspectedSerializer)) {
            return write.get();
        }
        boolean mayCompress = protector.isPresent() && !(protector.get() instanceof AesGcmProtector);
        return SizeLimit.whileWriting(type.type(), maxBytes, mayCompress, write);
    }

    private boolean isProtected(Set<Class<?>> classes) {
        Optional<String> found = sensitiveAmong(classes);
        if (found.isPresent() && protecting.isEmpty()) {
            throw new OutboxPayloadException(found.get() + CURE);
        }
        return found.isPresent();
    }

    /** The classes of all values that may reach the payload. */
    Set<Class<?>> classesOf(Object event) {
        return generatedParts(event.getClass()).orElseGet(() -> inspector.classesOf(event));
    }

    /** The first sensitive content among the classes of an event's values. */
    Optional<String> sensitiveValue(Object event) {
        return sensitiveAmong(classesOf(event));
    }

    private Optional<String> sensitiveAmong(Set<Class<?>> classes) {
        for (Class<?> part : classes) {
            Optional<String> found = content.of(part);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private record Protecting(PayloadSerializer serializer, PayloadProtector protector) implements PayloadSerializer {

        @Override
        public String contentType() {
            return protector.contentType();
        }

        /** A tombstone says nothing that could be hidden. */
        @Override
        public byte[] serialize(Object event) {
            byte[] payload = serializer.serialize(event);
            return payload == null ? null : protect(protector, payload);
        }
    }

    static byte[] protect(PayloadProtector protector, byte[] clear) {
        return Objects.requireNonNull(
                protector.protect(clear), () -> protector.getClass().getName() + " returned null");
    }
}
