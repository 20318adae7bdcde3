package org.eeoutbox.jpa.capture;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.jpa.payload.ExposedFieldCheck;
import org.eeoutbox.spi.MappedEvent;
import org.eeoutbox.spi.PayloadFormat;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;
import org.jspecify.annotations.NullMarked;

/** Writes each event in the format of its class or channel, and encrypted if it is sensitive. Thread-safe. */
@NullMarked
final class Payloads {

    private record Formatted(PayloadFormat format, Protection protection) {}

    private final Protection standard;
    private final PayloadFormats formats;
    private final Config config;
    private final WrittenParts written;
    private final Map<Class<?>, Optional<Formatted>> byClass = new ConcurrentHashMap<>();

    /** The protection is that of the application's serializer. */
    Payloads(Protection standard, PayloadFormats formats, Config config) {
        this.standard = standard.checking(new ExposedFieldCheck(config));
        this.formats = formats;
        this.config = config;
        this.written = this.standard.writtenParts(config);
    }

    /** Reads the application's settings and formats. */
    static Payloads of(
            PayloadSerializer serializer,
            Optional<? extends PayloadProtector> protector,
            Config config,
            ClassLoader loader) {
        ConfigReader settings = new ConfigReader(config);
        MarkedContent sensitive = MarkedContent.sensitive(
                serializer,
                sensitiveClasses(config, loader),
                settings.get(Setting.PAYLOAD_ENCRYPT_SIBLINGS).flag());
        boolean strict = settings.get(Setting.PAYLOAD_STRICT).flag();
        return new Payloads(
                new Protection(serializer, protector, strict, sensitive), PayloadFormats.load(loader), config);
    }

    /** The names of the classes that the configuration marks as sensitive. A misspelt one would encrypt nothing, so it fails. */
    static Set<String> sensitiveClasses(Config config, ClassLoader loader) {
        return MappedEvent.sensitive(config).stream()
                .map(marked -> load(marked, loader).getName())
                .collect(Collectors.toSet());
    }

    private static Class<?> load(MappedEvent marked, ClassLoader loader) {
        try {
            return Class.forName(marked.className(), false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new OutboxConfigurationException(
                    "'" + marked.key("sensitive") + "' names a class that cannot be loaded. Correct the name, with a $"
                            + " before a nested class, or add the class to the application.",
                    e);
        }
    }

    /** Fails the deployment for a class whose events could not be stored or published. What concerns only writing is skipped unless it is fired. */
    void check(EventType type, boolean fired) {
        Optional<Formatted> formatted = formatted(type);
        Protection protection = formatted.map(Formatted::protection).orElse(standard);
        Problems problems = new Problems();
        problems.attempt(() -> protection.check(type.eventClass(), fired));
        if (fired && formatted.isEmpty()) {
            problems.attempt(() -> written.checkClass(type.eventClass()));
        }
        problems.throwIfAny();
        if (PayloadFormats.kafkaSerializer(type.channel(), config).isEmpty()) {
            return;
        }
        String conflict = "'" + MessagingKeys.channel(type.channel()) + "value.serializer' is set, but the event class "
                + type.eventClass().getName();
        if (formatted.isEmpty()) {
            throw new OutboxConfigurationException(conflict + " has no format that a Kafka serializer takes. Use a"
                    + " generated class with outbox-avro or outbox-protobuf, or another channel.");
        }
        if (protection.sensitiveContent(type.eventClass()).isPresent()) {
            throw new OutboxConfigurationException(
                    conflict + " is sensitive, and a Kafka serializer would publish it in"
                            + " clear text. Give it a channel without a serializer.");
        }
    }

    /** Writes an event, but gives up early on JSON that is far beyond {@code maxBytes}. */
    OutboxMessage message(EventType type, Object event, int maxBytes) {
        return protectionOf(type).limited(type, maxBytes, () -> message(type, event));
    }

    private Protection protectionOf(EventType type) {
        return formats.all().isEmpty()
                ? standard
                : formatted(type).map(Formatted::protection).orElse(standard);
    }

    OutboxMessage message(EventType type, Object event) {
        Formatted formatted = formats.all().isEmpty() ? null : formatted(type).orElse(null);
        if (formatted == null) {
            // The deployment may not have known the class.
            written.checkClass(event.getClass());
            Set<Class<?>> classes = standard.classesOf(event);
            written.checkValues(event, classes);
            OutboxMessage message = standard.message(type, event, classes);
            standard.written(event, classes);
            return message;
        }
        PayloadSerializer serializer = formatted.protection().serializerOf(event);
        OutboxMessage message = type.message(event, serializer);
        return serializer instanceof PayloadFormat
                ? message
                : message.toBuilder()
                        .header(
                                PayloadFormats.CONTENT_TYPE_HEADER,
                                formatted.format().contentType())
                        .build();
    }

    /** Whether an event has sensitive content, or cannot be inspected for it. */
    boolean mayBeSensitive(EventType type, Object event) {
        try {
            return protectionOf(type).sensitiveValue(event).isPresent();
        } catch (OutboxException e) {
            return true;
        }
    }

    private Optional<Formatted> formatted(EventType type) {
        return byClass.computeIfAbsent(
                type.eventClass(),
                eventClass -> formats.forWriting(eventClass, type.channel(), config)
                        .map(format -> new Formatted(format, standard.with(format))));
    }
}
