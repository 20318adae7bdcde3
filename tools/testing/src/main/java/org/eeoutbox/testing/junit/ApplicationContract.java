package org.eeoutbox.testing.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.consumer.EventSelector;
import org.eeoutbox.relay.consumer.EventSelector.Choice;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.manual.EventCodec;
import org.eeoutbox.spi.MappedEvent;
import org.eeoutbox.spi.PayloadSerializer;
import org.eeoutbox.spi.Upcaster;
import org.eeoutbox.testing.junit.Contract.Consumer;
import org.eeoutbox.testing.junit.Contract.Event;
import org.eeoutbox.testing.junit.Contract.Published;

/** Derives the deployed application's contract from its plan and from samples, and lets its consumers read old payloads. */
final class ApplicationContract {

    /** What a consumer's class makes of a payload. */
    record Reading(JsonValue upcast, Optional<JsonValue> rewritten) {}

    /** One class that a consumer takes. */
    record Reader(String consumer, String channel, Choice choice, Event event) {}

    private final EventCodec codec;
    private final ConsumerRegistry registry;
    private final List<Object> samples;
    private final List<Reader> readers = new ArrayList<>();
    private final Set<Class<?>> known = new HashSet<>();
    private final Set<String> withoutSample = new TreeSet<>();
    private final Map<List<Object>, PayloadSerializer> serializers = new HashMap<>();
    private final Contract contract;

    /** The channels are those of the application's relay. */
    ApplicationContract(EventCodec codec, Set<String> channels, List<Object> samples) {
        this.codec = codec;
        this.registry = codec.registry();
        this.samples = samples;
        this.contract = new Contract(
                Contract.REVISION,
                published(channels),
                consumers(),
                new ParkingChannels(codec.config()).of(registry.channels()),
                registry.declarations().groups(),
                new ContractDestinations(codec.config())
                        .of(channels, registry.declarations().facts().channels()));
        for (Object sample : samples) {
            if (!known.contains(classOf(sample))) {
                throw new IllegalArgumentException("The application neither publishes nor consumes events of "
                        + classOf(sample).getName() + ". Remove that sample.");
            }
        }
        if (!withoutSample.isEmpty()) {
            throw new AssertionError("The contract needs a sample of " + String.join(", ", withoutSample)
                    + ". Pass one of each to assertContract, with a value in every field.");
        }
    }

    Contract contract() {
        return contract;
    }

    /** The deployment's warnings about those consumers' classes that cannot even read their own samples. */
    Set<String> unreadableClasses() {
        Set<String> problems = new LinkedHashSet<>();
        for (Reader reader : readers) {
            List<String> reported = registry.readProblems(reader.channel(), reader.choice());
            if (!reported.isEmpty() && !readsOwnSamples(reader)) {
                reported.forEach(problem -> problems.add("The consumer '" + reader.consumer() + "' of the channel '"
                        + reader.channel() + "' fails on its sample. " + problem));
            }
        }
        return problems;
    }

    private boolean readsOwnSamples(Reader reader) {
        try {
            reader.event().samples().forEach(sample -> read(reader, reader.event(), sample));
            return true;
        } catch (OutboxPayloadException e) {
            return false;
        }
    }

    private List<Published> published(Set<String> channels) {
        Set<Class<?>> classes = new LinkedHashSet<>(registry.declarations().fired());
        MappedEvent.all(codec.config()).forEach(mapped -> classes.add(load(mapped.className())));
        // Subclasses, and events that a BeanManager fires, show only in the samples.
        samples.stream()
                .map(ApplicationContract::classOf)
                .filter(type -> declarationOf(type)
                        .map(EventDeclaration::channel)
                        .filter(channels::contains)
                        .isPresent())
                .forEach(classes::add);
        ContractEncryption encryption = new ContractEncryption(codec);
        return classes.stream()
                .flatMap(type -> EventSelector.of(type, codec.config()).choices().stream())
                .distinct()
                .filter(choice -> isConcrete(classOf(choice)))
                .flatMap(choice -> declarationOf(classOf(choice)).stream().map(each -> {
                    Event event = event(each.channel(), choice);
                    return new Published(
                            each.channel(),
                            each.aggregate(),
                            each.idInPayload(classOf(choice), event.samples()),
                            each.aggregateId(),
                            event,
                            encryption.of(each.channel(), classOf(choice), samplesOf(choice)));
                }))
                .toList();
    }

    private List<Object> samplesOf(Choice choice) {
        return samples.stream()
                .filter(sample -> classOf(sample) == classOf(choice))
                .toList();
    }

    private Optional<EventDeclaration> declarationOf(Class<?> type) {
        return EventDeclaration.of(type, codec.config());
    }

    private List<Consumer> consumers() {
        List<Consumer> consumers = new ArrayList<>();
        Set<String> untyped = new TreeSet<>();
        codec.beans().select(InboxCounts.class).forEach(inbox -> untyped.addAll(inbox.consumers()));
        for (ConsumerChannel served : registry.channels()) {
            String channel = served.name();
            for (TypedConsumer typed : served.consumers()) {
                String name = typed.name();
                List<Reader> own = typed.choices().stream()
                        .filter(choice ->
                                isConcrete(classOf(choice)) || !classOf(choice).isSealed() || choice.type() == null)
                        .map(choice -> new Reader(name, channel, choice, event(channel, choice)))
                        .toList();
                readers.addAll(own);
                consumers.add(new Consumer(
                        name, channel, own.stream().map(Reader::event).toList()));
                untyped.remove(name);
            }
        }
        untyped.forEach(name -> consumers.add(new Consumer(name, "", List.of())));
        return consumers;
    }

    private Event event(String channel, Choice choice) {
        Class<?> type = classOf(choice);
        boolean ofApplication = !type.isArray() && !type.getName().matches("(java|jakarta)\\..*");
        String contentType = ofApplication ? codec.serializer(channel, type).contentType() : Contract.JSON;
        boolean json = contentType.matches("(?i)[^;]*json\\s*(;.*)?");
        // JSON-B's polymorphism reads an abstract class as one of its subclasses.
        List<Object> own = samples.stream()
                .filter(sample ->
                        ofApplication && (isConcrete(type) ? classOf(sample) == type : type.isInstance(sample)))
                .toList();
        own.forEach(sample -> known.add(classOf(sample)));
        if (json && ofApplication && isConcrete(type) && own.isEmpty()) {
            withoutSample.add(type.getName());
        }
        Event event = new Event(
                requireNonNullElse(choice.type(), Contract.ANY_TYPE),
                requireNonNullElse(choice.subtype(), ""),
                choice.version(),
                json ? Contract.JSON : contentType,
                json
                                && (isConcrete(type)
                                        || choice.type() == null
                                        || declarationOf(type).isEmpty())
                        ? own.stream()
                                .flatMap(sample -> write(channel, sample).stream())
                                .toList()
                        : List.of(),
                Map.of());
        return event.samples().isEmpty() ? event : event.with(values(new Reader("", channel, choice, event), own));
    }

    private Map<String, List<JsonValue>> values(Reader reader, List<Object> own) {
        return new ValueProbe(this, reader).values(own, value -> write(reader.channel(), value));
    }

    /** The classes through which a consumer would get such events today: the exact ones, or else the wider ones. */
    List<Reader> readers(Consumer consumer, Event event) {
        List<Reader> own = readers.stream()
                .filter(each -> each.consumer().equals(consumer.name())
                        && each.channel().equals(consumer.channel()))
                .toList();
        List<Reader> exact =
                own.stream().filter(each -> each.event().isSameType(event)).toList();
        return !exact.isEmpty()
                ? exact
                : own.stream()
                        .filter(each -> each.event().type().equals(Contract.ANY_TYPE)
                                || (each.event().type().equals(event.type())
                                        && each.event().subtype().isEmpty()))
                        .toList();
    }

    /** Takes a payload through the upcasters and the deserializer, as a delivery does, and throws what those throw. */
    Reading read(Reader reader, Event recorded, JsonValue payload) {
        // The comparison of fields describes a rename better than the delivery's check does.
        Choice asView = new Choice(
                null, null, reader.choice().version(), reader.choice().javaType());
        return new Reading(
                upcast(reader, recorded, payload),
                reader.event().samples().isEmpty()
                        ? Optional.empty()
                        : Optional.ofNullable(registry.decode(envelope(reader, recorded, payload), asView))
                                .flatMap(read -> write(reader.channel(), read)));
    }

    JsonValue upcast(Reader reader, Event recorded, JsonValue payload) {
        Choice asBytes = new Choice(null, null, reader.choice().version(), byte[].class);
        return parse((byte[]) requireNonNull(registry.decode(envelope(reader, recorded, payload), asBytes)));
    }

    private static Envelope envelope(Reader reader, Event recorded, JsonValue payload) {
        return EventCodec.envelope(
                EventCodec.foreign(reader.channel(), recorded.type())
                        // With this header, a sample whose fields were all renamed is not mistaken for an envelope.
                        .header(FieldsHeader.NAME, "{}")
                        .version(Math.max(1, recorded.version()))
                        .json(payload.toString())
                        .build(),
                Instant.now());
    }

    /** The first version from which no upcaster leads on towards a reader's. */
    Optional<Integer> missingUpcaster(Event recorded, Reader reader) {
        return IntStream.range(recorded.version(), reader.event().version())
                .filter(from -> from > 0
                        && codec.beans().select(Upcaster.class).stream()
                                .noneMatch(each -> each.type().equals(recorded.type()) && each.fromVersion() == from))
                .boxed()
                .findFirst();
    }

    /** Empty for a tombstone. */
    private Optional<JsonValue> write(String channel, Object event) {
        PayloadSerializer serializer = serializers.computeIfAbsent(
                List.of(channel, classOf(event)), any -> codec.serializer(channel, classOf(event)));
        return Optional.ofNullable(serializer.serialize(event)).map(ApplicationContract::parse);
    }

    private static JsonValue parse(byte[] payload) {
        try (JsonReader reader =
                JsonFields.PROVIDER.createReaderFactory(null).createReader(new ByteArrayInputStream(payload), UTF_8)) {
            return reader.readValue();
        }
    }

    private static boolean isConcrete(Class<?> type) {
        return type.isEnum() || !Modifier.isAbstract(type.getModifiers());
    }

    private static Class<?> classOf(Object sample) {
        return sample instanceof Enum<?> constant ? constant.getDeclaringClass() : sample.getClass();
    }

    private static Class<?> classOf(Choice choice) {
        return Types.raw(choice.javaType());
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ApplicationLoader.of(ApplicationContract.class));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("The deployment has loaded " + name + " before.", e);
        }
    }
}
