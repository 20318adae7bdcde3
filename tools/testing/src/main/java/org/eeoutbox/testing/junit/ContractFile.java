package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.JsonWriter;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.eeoutbox.testing.junit.Contract.Consumer;
import org.eeoutbox.testing.junit.Contract.Encryption;
import org.eeoutbox.testing.junit.Contract.Event;
import org.eeoutbox.testing.junit.Contract.Published;

/** A contract as indented JSON, sorted so that a change gives a small diff. Users keep these files, so only add to the format. */
record ContractFile(Path path) {

    private static final JsonString AS_PUBLISHED = jsonp().createValue("as published");
    private static final JsonString EVERY_EVENT = jsonp().createValue("every event");
    private static final Comparator<Event> EVENTS =
            Comparator.comparing(Event::type).thenComparing(Event::subtype).thenComparingInt(Event::version);

    /** Throws {@link JsonException} if the file is no contract. */
    Contract read() {
        try (JsonReader reader = jsonp().createReader(new StringReader(content()))) {
            JsonObject json = reader.readObject();
            List<Published> published = objects(json, "published").stream()
                    .map(each -> new Published(
                            text(each, "channel"),
                            text(each, "aggregate"),
                            text(each, "aggregateId"),
                            text(each, "aggregateId"),
                            event(each, List.of()),
                            encryption(each)))
                    .toList();
            List<Consumer> consumers = objects(json, "consumers").stream()
                    .map(each -> new Consumer(
                            text(each, "name"),
                            each.getString("channel", ""),
                            objects(each, "reads").stream()
                                    .map(read -> event(read, published))
                                    .toList()))
                    .toList();
            Map<String, Boolean> parking = new TreeMap<>();
            JsonObject channels =
                    json.getOrDefault("parking", JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
            channels.keySet().forEach(key -> parking.put(key, channels.getBoolean(key)));
            return new Contract(
                    json.getInt("revision", 1),
                    published,
                    consumers,
                    parking,
                    names(json, "groups"),
                    names(json, "destinations"));
        } catch (ClassCastException e) {
            throw new JsonException("A value has the wrong JSON type.", e);
        }
    }

    /** The file's text, without a byte order mark. */
    String content() {
        try {
            return Files.readString(path).replace("\uFEFF", "");
        } catch (CharacterCodingException e) {
            throw new JsonException("The file has another encoding. Save it as UTF-8.", e);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + path.toAbsolutePath(), e);
        }
    }

    private static Encryption encryption(JsonObject published) {
        if (!published.containsKey("encryption")) {
            return Encryption.NONE;
        }
        JsonObject json = published.getJsonObject("encryption");
        Map<String, Integer> profiles = new TreeMap<>();
        json.getOrDefault("profiles", JsonValue.EMPTY_JSON_OBJECT)
                .asJsonObject()
                .forEach((profile, each) -> profiles.put(profile, coverage(each)));
        List<String> headers = json.getOrDefault("clearHeaders", JsonValue.EMPTY_JSON_ARRAY)
                .asJsonArray()
                .getValuesAs(JsonString::getString);
        return new Encryption(text(json, "contentType"), coverage(member(json, "covers")), profiles, headers);
    }

    private static int coverage(JsonValue json) {
        return json.equals(EVERY_EVENT) ? Encryption.ALL : ((JsonNumber) json).intValue();
    }

    private static JsonValue coverage(int samples) {
        return samples == Encryption.ALL ? EVERY_EVENT : jsonp().createValue(samples);
    }

    private static Map<String, Set<String>> names(JsonObject json, String name) {
        Map<String, Set<String>> names = new TreeMap<>();
        member(json, name)
                .asJsonObject()
                .forEach((key, each) ->
                        names.put(key, new TreeSet<>(each.asJsonArray().getValuesAs(JsonString::getString))));
        return names;
    }

    private static Event event(JsonObject json, List<Published> published) {
        Map<String, List<JsonValue>> values = new TreeMap<>();
        json.getOrDefault("values", JsonValue.EMPTY_JSON_OBJECT)
                .asJsonObject()
                .forEach((path, each) -> values.put(path, each.asJsonArray()));
        Event event = new Event(
                text(json, "type"),
                json.getString("subtype", ""),
                json.getInt("version", 0),
                json.getString("format", Contract.JSON),
                json.get("samples") instanceof JsonArray samples ? samples : List.of(),
                values);
        if (!AS_PUBLISHED.equals(json.get("samples"))) {
            return event;
        }
        return published.stream()
                .map(Published::event)
                .filter(each -> EVENTS.compare(each, event) == 0)
                .findFirst()
                .orElseThrow(() -> new JsonException("The published samples of " + event.name() + " are missing."));
    }

    private static List<JsonObject> objects(JsonObject json, String name) {
        return member(json, name).asJsonArray().getValuesAs(JsonValue::asJsonObject);
    }

    private static String text(JsonObject json, String name) {
        return ((JsonString) member(json, name)).getString();
    }

    private static JsonValue member(JsonObject json, String name) {
        JsonValue value = json.get(name);
        if (value == null) {
            throw new JsonException("The member '" + name + "' is missing.");
        }
        return value;
    }

    void write(Contract contract) {
        JsonArrayBuilder published = jsonp().createArrayBuilder();
        List<Published> sorted = contract.published().stream()
                .sorted(Comparator.comparing(Published::event, EVENTS).thenComparing(Published::channel))
                .toList();
        sorted.forEach(each -> published.add(jsonp().createObjectBuilder()
                .add("channel", each.channel())
                .add("aggregate", each.aggregate())
                .add("aggregateId", each.aggregateId())
                .addAll(json(each.event(), List.of()))
                .addAll(json(each.encryption()))));
        JsonArrayBuilder consumers = jsonp().createArrayBuilder();
        contract.consumers().stream()
                .sorted(Comparator.comparing(Consumer::channel).thenComparing(Consumer::name))
                .forEach(each -> consumers.add(json(each, sorted)));
        JsonObjectBuilder parking = jsonp().createObjectBuilder();
        contract.parking().forEach(parking::add);
        StringWriter text = new StringWriter();
        try (JsonWriter writer = jsonp().createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                .createWriter(text)) {
            writer.write(jsonp().createObjectBuilder()
                    .add("revision", contract.revision())
                    .add("published", published)
                    .add("consumers", consumers)
                    .add("parking", parking)
                    .add("groups", json(contract.groups()))
                    .add("destinations", json(contract.destinations()))
                    .build());
        }
        try {
            Files.createDirectories(requireNonNull(path.toAbsolutePath().getParent()));
            Files.writeString(path, text.toString().strip() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + path.toAbsolutePath(), e);
        }
    }

    private static JsonObjectBuilder json(Map<String, ? extends Collection<?>> lists) {
        JsonObjectBuilder json = jsonp().createObjectBuilder();
        lists.forEach((key, list) -> json.add(key, jsonp().createArrayBuilder(list)));
        return json;
    }

    /** Empty for an event that is not encrypted, whose entry so stays as earlier releases wrote it. */
    private static JsonObjectBuilder json(Encryption encryption) {
        if (encryption.equals(Encryption.NONE)) {
            return jsonp().createObjectBuilder();
        }
        JsonObjectBuilder json = jsonp().createObjectBuilder()
                .add("contentType", encryption.contentType())
                .add("covers", coverage(encryption.coverage()));
        if (!encryption.profiles().isEmpty()) {
            JsonObjectBuilder profiles = jsonp().createObjectBuilder();
            encryption.profiles().forEach((profile, each) -> profiles.add(profile, coverage(each)));
            json.add("profiles", profiles);
        }
        if (!encryption.headers().isEmpty()) {
            json.add("clearHeaders", jsonp().createArrayBuilder(encryption.headers()));
        }
        return jsonp().createObjectBuilder().add("encryption", json);
    }

    private static JsonObjectBuilder json(Consumer consumer, List<Published> published) {
        JsonObjectBuilder json = jsonp().createObjectBuilder().add("name", consumer.name());
        if (!consumer.channel().isEmpty()) {
            json.add("channel", consumer.channel());
        }
        JsonArrayBuilder reads = jsonp().createArrayBuilder();
        consumer.reads().stream().distinct().sorted(EVENTS).forEach(each -> reads.add(json(each, published)));
        return json.add("reads", reads);
    }

    private static JsonObjectBuilder json(Event event, List<Published> published) {
        JsonObjectBuilder json = jsonp().createObjectBuilder().add("type", event.type());
        if (!event.subtype().isEmpty()) {
            json.add("subtype", event.subtype());
        }
        if (event.version() != 0) {
            json.add("version", event.version());
        }
        if (!event.format().equals(Contract.JSON)) {
            json.add("format", event.format());
        }
        if (!event.samples().isEmpty()) {
            boolean asPublished = published.stream()
                    .map(Published::event)
                    .filter(each -> EVENTS.compare(each, event) == 0)
                    .limit(1)
                    .anyMatch(event::equals);
            JsonArrayBuilder samples = jsonp().createArrayBuilder();
            event.samples().forEach(samples::add);
            json.add("samples", asPublished ? AS_PUBLISHED : samples.build());
            if (!asPublished && !event.values().isEmpty()) {
                json.add("values", json(event.values()));
            }
        }
        return json;
    }
}
