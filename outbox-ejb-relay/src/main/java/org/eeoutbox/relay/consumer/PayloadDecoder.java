package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.eeoutbox.relay.consumer.ReadFailures.parse;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.payload.BeanShape;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.JsonText;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.eeoutbox.internal.payload.Utf8Text;
import org.eeoutbox.internal.payload.ValueShape;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.relay.consumer.ChannelDeserializer.Deserialized;
import org.eeoutbox.relay.consumer.EventSelector.Choice;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadFormat;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.Upcaster;
import org.jspecify.annotations.Nullable;

/** Decrypts, upcasts and deserializes payloads. Thread-safe. */
final class PayloadDecoder {

    private static final String JSON_ADVICE = "Compare the two; the class must be public, and concrete or sealed."
            + " It and its parts must be plain records, or have a public or protected constructor without"
            + " parameters, or one marked @JsonbCreator (with Jackson, @JsonCreator)."
            + " Formats other than JSON need a PayloadDeserializer bean, or a PayloadFormat such as outbox-avro.";
    private static final String FORMAT_ADVICE = "It is damaged, or its schema is incompatible with that of the class.";

    private static final String EMPTY_ADVICE = "It has zero bytes, which is neither JSON nor a tombstone."
            + " Make its producer send a null value for a tombstone, or take a String or byte[].";

    /** The rules of the application's own deserializer are unknown. */
    @SuppressWarnings("UnnecessaryLambda") // It is recognized by its identity.
    private static final Function<Type, ValueShape> UNCHECKED = type -> ValueShape.ANY;

    private record Step(String type, int fromVersion) {}

    private final List<PayloadProtector> protectors;
    private final Map<Step, Upcaster> upcasters = new HashMap<>();
    private final PayloadDeserializer deserializer;
    private final PayloadFormats formats;
    private final Function<Type, ValueShape> shapes;

    PayloadDecoder(
            List<PayloadProtector> protectors,
            Iterable<Upcaster> upcasters,
            PayloadFormats formats,
            PayloadDeserializer deserializer) {
        this(protectors, upcasters, formats, deserializer, shapesOf(deserializer));
    }

    PayloadDecoder(
            List<PayloadProtector> protectors,
            Iterable<Upcaster> upcasters,
            PayloadFormats formats,
            PayloadDeserializer deserializer,
            Function<Type, ValueShape> shapes) {
        this.shapes = shapes;
        this.formats = formats;
        this.protectors = protectors;
        this.deserializer = deserializer;
        for (Upcaster each : upcasters) {
            if (this.upcasters.put(new Step(each.type(), each.fromVersion()), each) != null) {
                throw new OutboxConfigurationException("Two Upcaster beans read version " + each.fromVersion() + " of '"
                        + each.type() + "'. Remove one.");
            }
        }
    }

    static Function<Type, ValueShape> shapesOf(PayloadDeserializer deserializer) {
        return deserializer instanceof InspectedSerializer own ? own::shapeOf : UNCHECKED;
    }

    /** Whether a consumer takes neither bytes nor text. */
    static boolean isParsed(Type type) {
        return !type.equals(byte[].class) && !type.equals(String.class);
    }

    /** Converts an event's payload to a consumer's type, or to null for a tombstone. */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // An upcaster that changes nothing returns its input.
    Object decode(Envelope event, Choice choice) {
        Type type = choice.javaType();
        int version = choice.versionFor(event.metadata());
        Object payload = event.payload() instanceof Deserialized result ? result.value() : event.payload();
        if (!(payload instanceof byte[] received)) {
            if (payload == null || Types.raw(type).isInstance(payload)) {
                return payload;
            }
            Optional<PayloadFormat> generated = formats.ofGenerated(Types.raw(type));
            if (generated.isPresent()) {
                requireNotNewer(event.metadata(), version);
                Class<?> target = Types.raw(type);
                return parse(
                        type,
                        FORMAT_ADVICE,
                        () -> event.payload() instanceof Deserialized result
                                ? generated.get().fromKafkaValue(payload, result.record(), target)
                                : generated.get().fromKafkaValue(payload, target));
            }
            throw new OutboxPayloadException(
                    "The connector delivered a " + payload.getClass().getName() + ", and the consumer takes "
                            + type.getTypeName() + ". Configure the channel to deliver bytes.");
        }
        byte[] clear = decrypt(received, event.metadata());
        Optional<PayloadFormat> format =
                isParsed(type) ? formats.forReading(event.metadata(), Types.raw(type)) : Optional.empty();
        if (format.isPresent()) {
            // Upcasters work only on JSON. A format such as Avro reads earlier versions by its own rules.
            requireNotNewer(event.metadata(), version);
            return parse(type, FORMAT_ADVICE, () -> format.get().deserialize(clear, Types.raw(type)));
        }
        byte[] bytes = upcast(clear, event.metadata(), version);
        if (type.equals(byte[].class)) {
            return bytes.clone();
        }
        if (type.equals(String.class)) {
            return Utf8Text.require(bytes);
        }
        PayloadOrigin origin =
                originOf(event.metadata(), choice.relationTo(event.metadata(), /* upcast= */ bytes != clear));
        byte[] checked = parse(type, jsonAdvice(bytes), () -> checked(bytes, type, origin));
        // The check has added the nulls, so they are to blame if the stored payload can be read.
        return parse(
                type,
                jsonAdvice(bytes),
                () -> deserializer.deserialize(checked, type),
                () -> checked != bytes && isReadable(bytes, type));
    }

    private boolean isReadable(byte[] payload, Type type) {
        try {
            deserializer.deserialize(payload, type);
            return true;
        } catch (RuntimeException _) {
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality") // UNCHECKED is a sentinel.
    private byte[] checked(byte[] payload, Type type, PayloadOrigin origin) {
        if (shapes == UNCHECKED) {
            return payload;
        }
        // The deserializer reports bytes that are no UTF-8.
        String json = JsonText.ifUtf8(payload).orElse(null);
        String checked = json == null ? null : PayloadCheck.check(json, type, shapes.apply(type), origin);
        return checked == null || checked.equals(json) ? payload : checked.getBytes(UTF_8);
    }

    private PayloadOrigin originOf(EventMetadata event, PayloadOrigin.Relation relation) {
        return new PayloadOrigin(
                relation,
                !protectors.isEmpty() && isEncrypted(event),
                () -> event.header(FieldsHeader.NAME)
                        .map(text -> FieldsHeader.parse(text, bytes -> decrypt(bytes, event))));
    }

    private static String jsonAdvice(byte[] payload) {
        return payload.length == 0 ? EMPTY_ADVICE : JSON_ADVICE;
    }

    /** Replaces an {@link UnlabelledCloudEvent} with its data, unless the consumer's class maps the whole envelope. */
    Envelope dataFor(Envelope event, Type type) {
        if (event.metadata().attribute("specversion").isPresent()
                || !(event.payload() instanceof byte[] payload)
                || !isParsed(type)
                || !(shapes.apply(type) instanceof BeanShape bean)) {
            return event;
        }
        return UnlabelledCloudEvent.in(payload)
                .filter(found -> !takesEnvelope(bean, found, event.metadata()))
                .map(found -> new Envelope(event.metadata(), found.data()))
                .orElse(event);
    }

    private boolean takesEnvelope(BeanShape bean, UnlabelledCloudEvent found, EventMetadata event) {
        List<String> properties = bean.readNames();
        if (found.isTakenWholeBy(properties)) {
            return true;
        }
        // Data that is yet to be upcast need not have any of the class's property names.
        return !hasUpcaster(event.attribute("type").orElse(""))
                && found.suitsBetterThanItsData(properties, bean::knows);
    }

    boolean hasUpcaster(@Nullable String eventType) {
        return upcasters.keySet().stream().anyMatch(step -> step.type().equals(eventType));
    }

    PayloadFormats formats() {
        return formats;
    }

    PayloadDeserializer deserializer() {
        return deserializer;
    }

    boolean isGenerated(Type type) {
        return !formats.all().isEmpty() && formats.ofGenerated(Types.raw(type)).isPresent();
    }

    boolean isEncrypted(EventMetadata event) {
        String contentType = event.attribute("datacontenttype").orElse("");
        return contentType.equalsIgnoreCase(AesGcmProtector.CONTENT_TYPE)
                || protectors.stream().anyMatch(each -> each.contentType().equalsIgnoreCase(contentType));
    }

    private byte[] decrypt(byte[] payload, EventMetadata event) {
        String contentType = event.attribute("datacontenttype").orElse("");
        for (PayloadProtector protector : protectors) {
            if (protector.contentType().equalsIgnoreCase(contentType)) {
                return protector.reveal(payload);
            }
        }
        if (contentType.equalsIgnoreCase(AesGcmProtector.CONTENT_TYPE)) {
            throw new OutboxPayloadException(
                    "The payload is encrypted. Add the producer's key to '" + AesGcmProtector.KEYS_KEY + "'.");
        }
        return payload;
    }

    private byte[] upcast(byte[] payload, EventMetadata event, int version) {
        if (version == 0 || event.version() == version) {
            return payload;
        }
        requireNotNewer(event, version);
        JsonObject json = parse(JsonObject.class, jsonAdvice(payload), () -> {
            try (JsonReader reader = JsonProviders.reader(new StringReader(PayloadCheck.check(
                    JsonText.of(payload), JsonObject.class, ValueShape.ANY, PayloadOrigin.UNKNOWN)))) {
                return reader.readObject();
            }
        });
        for (int from = event.version(); from < version; from++) {
            Upcaster upcaster = upcasters.get(new Step(event.type(), from));
            if (upcaster == null) {
                throw new OutboxPayloadException(
                        mismatch(event, version) + ". Add an Upcaster bean from version " + from + ".");
            }
            json = apply(upcaster, json);
        }
        return json.toString().getBytes(UTF_8);
    }

    /** Does not wrap a failure, since its class decides whether and when the event is retried. */
    private static JsonObject apply(Upcaster upcaster, JsonObject json) {
        try {
            return requireNonNull(upcaster.upcast(json), "An Upcaster returned null");
        } catch (RuntimeException | Error e) {
            FailureText.blame(e, nameOf(upcaster));
            throw e;
        }
    }

    private static String nameOf(Upcaster upcaster) {
        Class<?> type = upcaster.getClass();
        while (type.isSynthetic()) {
            type = type.getSuperclass();
        }
        // The container's proxy for a producer's result extends no class of the application.
        return "the Upcaster " + (type == Object.class ? "" : type.getName() + " ") + "from version "
                + upcaster.fromVersion() + " of '" + upcaster.type() + "'";
    }

    private static void requireNotNewer(EventMetadata event, int version) {
        if (version != 0 && event.version() > version) {
            throw new OutboxPayloadException(mismatch(event, version) + ". Upgrade the consumer.");
        }
    }

    private static String mismatch(EventMetadata event, int version) {
        return "An event of type '" + event.type() + "' has version " + event.version()
                + ", and the consumer reads version " + version;
    }
}
