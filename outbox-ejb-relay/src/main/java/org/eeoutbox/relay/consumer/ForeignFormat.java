package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.operations.Repair;

/**
 * How a channel reads the messages of a producer that sends no CloudEvents. Immutable.
 *
 * <p>A message is {@linkplain #identify identified} when it arrives, and its parked copy again, so that a corrected setting or a
 * repaired header takes effect. It is {@linkplain #open opened} only for the call, so its copy and its aggregate depend on no setting.
 *
 * <p>A binary id is read as Base64.
 *
 * @param headers the name of the header that holds an attribute, by attribute
 * @param connectJson whether keys, values and those headers may have been written by Kafka Connect's JsonConverter;
 *     empty if that is not set
 */
public record ForeignFormat(String channel, Map<String, String> headers, Optional<Boolean> connectJson) {

    private static final String ID = "id";
    private static final Map<String, Setting> SETTINGS =
            Map.of(ID, Setting.CONSUMER_ID_HEADER, "type", Setting.CONSUMER_TYPE_HEADER);
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final char UNDECODABLE = 0xFFFD;

    /** Returns a format that leaves every message unchanged. */
    static ForeignFormat none(String channel) {
        return new ForeignFormat(channel, Map.of(), Optional.of(false));
    }

    static ForeignFormat read(ConfigReader config, String channel) {
        Map<String, String> headers = new HashMap<>();
        SETTINGS.forEach((attribute, setting) ->
                config.text(setting.key(channel)).ifPresent(name -> headers.put(attribute, name)));
        String key = Setting.CONSUMER_CONNECT_JSON.key(channel);
        return new ForeignFormat(channel, Map.copyOf(headers), config.text(key).map(set -> config.flag(key, false)));
    }

    private boolean unwraps() {
        return connectJson.orElse(!headers.isEmpty());
    }

    /**
     * Whether a payload seems wrapped by Kafka Connect's JsonConverter, while no setting decides whether to unwrap it.
     */
    boolean overlooksConnectJson(Envelope event) {
        return connectJson.isEmpty()
                && !unwraps()
                && event.payload() instanceof byte[] value
                && ConnectJson.seemsWrapped(value);
    }

    /**
     * Sets an event's id and type from the configured headers. If a header is missing, its attribute is removed, with
     * two exceptions. A CloudEvent keeps its own attribute. The attribute also stays if the configured header is its
     * {@code ce_} form, which a parked copy stores only as the attribute.
     */
    public Envelope identify(Envelope event) {
        if (headers.isEmpty()) {
            return event;
        }
        EventMetadata metadata = event.metadata();
        Map<String, String> attributes = new HashMap<>(metadata.attributes());
        headers.forEach((attribute, header) -> {
            Optional<String> value = valueOf(metadata, header);
            if (value.isPresent()) {
                attributes.put(attribute, value.get());
            } else if (!attributes.containsKey("specversion") && !header.equals("ce_" + attribute)) {
                attributes.remove(attribute);
            }
        });
        String id = headers.containsKey(ID) ? attributes.get(ID) : null;
        if (id != null && !UUID.matcher(id).matches()) {
            // An id that is no UUID needs a source, since two producers may both number their events from 1.
            attributes.putIfAbsent("source", metadata.topic().orElse(channel));
        }
        return new Envelope(RecordMetadata.withAttributes(metadata, attributes), event.payload());
    }

    /**
     * Reads a header as text. A binary value is returned in Base64, since different bytes can decode to the same text.
     */
    private Optional<String> valueOf(EventMetadata event, String header) {
        Optional<String> text = event.header(header);
        if (text.isPresent() && !isText(text.get())) {
            return Optional.ofNullable(BrokerRecord.rawHeadersOf(event).get(header))
                    .map(Base64.getEncoder()::encodeToString);
        }
        return text.flatMap(this::plain)
                .map(bytes -> {
                    String decoded = new String(bytes, UTF_8);
                    return isText(decoded) ? decoded : Base64.getEncoder().encodeToString(bytes);
                })
                .filter(value -> !value.isBlank());
    }

    private static boolean isText(String decoded) {
        return decoded.indexOf(UNDECODABLE) < 0 && decoded.indexOf('\0') < 0;
    }

    private Optional<byte[]> plain(String text) {
        byte[] written = text.getBytes(UTF_8);
        return unwraps() ? ConnectJson.unwrap(written) : Optional.of(written);
    }

    /**
     * Returns the event with the id that release 5 gave it, if that differs. Release 5 decoded a binary id inside
     * JsonConverter's envelope as text.
     */
    Optional<Envelope> withFormerId(Envelope event) {
        return Optional.ofNullable(headers.get(ID))
                .flatMap(event.metadata()::header)
                .filter(ForeignFormat::isText)
                .flatMap(this::plain)
                .map(bytes -> new String(bytes, UTF_8))
                .filter(id -> id.indexOf(UNDECODABLE) >= 0)
                .map(id -> {
                    Map<String, String> attributes =
                            new HashMap<>(event.metadata().attributes());
                    attributes.put(ID, id);
                    return new Envelope(RecordMetadata.withAttributes(event.metadata(), attributes), event.payload());
                });
    }

    /**
     * Prepares an event for its consumers, unwrapping Kafka Connect's key and value if configured. Throws if the
     * configured id or type header was missing.
     */
    Envelope open(Envelope event) {
        EventMetadata metadata = event.metadata();
        headers.forEach((attribute, header) -> {
            if (metadata.attribute(attribute).isEmpty()) {
                throw missing(metadata, attribute, header);
            }
        });
        if (!unwraps()) {
            return event;
        }
        return new Envelope(
                withPlainKey(metadata),
                event.payload() instanceof byte[] value
                        ? ConnectJson.unwrap(value).orElse(null)
                        : event.payload());
    }

    private EventMetadata withPlainKey(EventMetadata event) {
        Map<String, String> details = new HashMap<>(BrokerRecord.detailsOf(event));
        String key = details.remove(BrokerRecord.KEY);
        if (key == null) {
            return event;
        }
        ConnectJson.unwrap(key.getBytes(UTF_8)).ifPresent(plain -> details.putAll(RecordMetadata.detailOfKey(plain)));
        return new RecordMetadata(event.attributes(), event.headers(), details);
    }

    private OutboxMessageException missing(EventMetadata event, String attribute, String header) {
        String place = event.topic()
                .map(topic -> " at offset " + event.offset().orElse(-1) + " of " + topic + "-"
                        + event.partition().orElse(-1))
                .orElse("");
        return new OutboxMessageException("The message" + place + " has no header '" + header + "' with its event's "
                + attribute + ". Make its producer send one, or correct '"
                + ConsumerSettings.key(channel, attribute + "-header")
                + "'. For a parked copy, use outboxctl repair with --set-header " + inCopy(attribute, header)
                + "=VALUE.");
    }

    /**
     * Returns the name under which {@code outboxctl repair} sets a header of a parked copy. A name that the outbox does
     * not allow is escaped into the value of another header.
     */
    private static String inCopy(String attribute, String header) {
        try {
            Repair.headerChanges(Map.of(header, ""));
            return header;
        } catch (OutboxMessageException notAllowed) {
            return "outbox.header." + attribute + "=" + URLEncoder.encode(header, UTF_8);
        }
    }
}
