package org.eeoutbox.internal.payload;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventFormat;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.spi.MappedEvent;
import org.eeoutbox.spi.PayloadFormat;

/**
 * An application's payload formats, and the rules that choose among them. An empty choice stands for the application's
 * serializer or deserializer. Thread-safe.
 *
 * @param all the registered formats
 */
public record PayloadFormats(List<PayloadFormat> all) {

    /** The content type of an encrypted payload's clear text, if it has a format. */
    public static final String CONTENT_TYPE_HEADER = "outbox_content_type";

    private static final Set<String> DEFAULT_NAMES = Set.of("default", "json");

    /**
     * Finds the registered formats.
     *
     * @param application the application's class loader
     * @return new instances
     */
    public static PayloadFormats load(ClassLoader application) {
        return new PayloadFormats(ServiceLoader.load(PayloadFormat.class, application).stream()
                .map(ServiceLoader.Provider::get)
                .toList());
    }

    /**
     * Finds the format for which a class was generated.
     *
     * @param type any class
     * @return empty for a handwritten class
     */
    public Optional<PayloadFormat> ofGenerated(Class<?> type) {
        return all.stream().filter(each -> each.isGenerated(type)).findFirst();
    }

    /**
     * Finds the format that writes a content type.
     *
     * @param contentType in any case, with or without parameters
     * @return empty if none does
     */
    public Optional<PayloadFormat> ofContentType(String contentType) {
        String bare = bare(contentType);
        return all.stream()
                .filter(each -> bare(each.contentType()).equalsIgnoreCase(bare))
                .findFirst();
    }

    private static String bare(String contentType) {
        int parameters = contentType.indexOf(';');
        return (parameters < 0 ? contentType : contentType.substring(0, parameters)).strip();
    }

    /**
     * Chooses by the class's own setting, then by its channel's, and then by what it was generated for.
     *
     * @param type an event class
     * @param channel the channel of its events
     * @param config the application's configuration
     * @return the format that writes the class
     * @throws OutboxConfigurationException if the chosen format is unknown, or does not support the class
     */
    public Optional<PayloadFormat> forWriting(Class<?> type, String channel, Config config) {
        EventFormat annotation = type.getAnnotation(EventFormat.class);
        if (annotation != null) {
            return named("@EventFormat on " + type.getName(), annotation.value(), type);
        }
        for (String key :
                List.of(MappedEvent.PREFIX + '"' + type.getName() + "\".format", Setting.CHANNEL_FORMAT.key(channel))) {
            Optional<String> name = new ConfigReader(config).text(key);
            if (name.isPresent()) {
                return named("'" + key + "'", name.get(), type);
            }
        }
        return ofGenerated(type);
    }

    private Optional<PayloadFormat> named(String setting, String name, Class<?> type) {
        Optional<PayloadFormat> format =
                all.stream().filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
        if (format.isEmpty() && DEFAULT_NAMES.stream().noneMatch(name::equalsIgnoreCase)) {
            throw new OutboxConfigurationException(setting + " is '" + name + "', but the application's formats are "
                    + Stream.concat(Stream.of("default"), all.stream().map(PayloadFormat::name))
                            .toList()
                    + ". Correct the name, or add outbox-avro, outbox-protobuf or your own PayloadFormat.");
        }
        if (format.isPresent() && !format.get().supports(type)) {
            throw new OutboxConfigurationException(
                    setting + " is '" + name + "', which cannot write " + type.getName()
                            + ". Use a class that was generated for that format, or give this class another format or channel.");
        }
        return format;
    }

    /**
     * Chooses by the event's content type. If that is unknown and not JSON, a generated class is read in its own format.
     *
     * @param event a delivered event
     * @param type the consumer's class
     * @return the format that reads the payload
     */
    public Optional<PayloadFormat> forReading(EventMetadata event, Class<?> type) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        String contentType = event.header(CONTENT_TYPE_HEADER)
                .or(() -> event.attribute("datacontenttype"))
                .or(() -> event.header("content-type"))
                .orElse("");
        return ofContentType(contentType)
                .filter(each -> each.supports(type))
                .or(() -> bare(contentType).endsWith("json") ? Optional.empty() : ofGenerated(type));
    }

    /**
     * Finds the Kafka serializer that the relay applies to a channel's payloads.
     *
     * @param channel an outgoing channel
     * @param config the application's configuration
     * @return the class name; empty if the stored bytes are published as they are
     */
    public static Optional<String> kafkaSerializer(String channel, Config config) {
        ChannelProperties properties = new ChannelProperties(config, MessagingKeys.channel(channel), Map.of());
        return properties
                .value("connector")
                .filter("outbox-kafka"::equals)
                .flatMap(connector -> properties.value("value.serializer"))
                .filter(name -> !name.startsWith("org.apache.kafka.common.serialization."));
    }
}
