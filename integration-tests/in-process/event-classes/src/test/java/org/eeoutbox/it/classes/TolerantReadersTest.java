package org.eeoutbox.it.classes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A reader that leaves out some members and has new ones is never stopped, if it shares a top-level property with the
 * payload and omits no member with an envelope's name. All levels draw from the same few names, so that they often collide.
 */
@NullMarked
@Tag("smoke")
class TolerantReadersTest {
    private static final long SEED = Long.getLong("readers.seed", 1);
    private static final int READERS = 40;
    private static final int PAYLOADS = 15;
    private static final Set<String> ENVELOPES = Set.of("data", "message", "payload", "after");
    private static final List<String> NAMES =
            List.of("id", "phone", "gift", "employer", "body", "data", "message", "payload", "after");

    /** No reader has it, and only a boolean named gift could be its other spelling. */
    private static final String FLAG = "is_gift";

    private enum Kind {
        TEXT,
        NUMBER,
        PART,
        PARTS
    }

    private record Member(Kind kind, Map<String, Member> members) {}

    private record Pair(Map<String, Member> producer, Map<String, Member> reader, String className) {}

    private final Random random = new Random(SEED);
    private final List<String> records = new ArrayList<>();

    @Test
    void areNeverStoppedAndGetTheSentValues(@TempDir Path folder) throws IOException, ClassNotFoundException {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
            Map<String, Member> producer = members(2);
            producer.put("key", new Member(Kind.TEXT, Map.of()));
            Map<String, Member> reader = readerOf(producer, /* topLevel= */ true);
            pairs.add(new Pair(producer, reader, declare(reader)));
        }
        Path source = Files.writeString(
                folder.resolve("Readers.java"), "public class Readers {" + String.join("\n", records) + "}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();

        List<InspectedSerializer> libraries = List.of(new JsonbPayloadSerializer(), new JacksonPayloads());
        try (var classes = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            for (Pair pair : pairs) {
                Class<?> type = classes.loadClass("Readers$" + pair.className());
                for (int i = 0; i < PAYLOADS; i++) {
                    JsonObject payload = Json.createObjectBuilder(objectOf(pair.producer()))
                            .add("key", "k")
                            .build();
                    libraries.forEach(library -> assertArrives(payload, pair.reader(), type, library));
                }
            }
        }
    }

    private void assertArrives(
            JsonObject payload, Map<String, Member> reader, Class<?> type, InspectedSerializer library) {
        Optional<FieldsHeader> header =
                Optional.of(new FieldsHeader(Set.of(), Set.of(), Set.of())).filter(_ -> random.nextBoolean());
        PayloadOrigin origin = new PayloadOrigin(PayloadOrigin.Relation.VIEW, /* encrypted= */ false, () -> header);

        assertThatCode(() -> {
                    String checked = PayloadCheck.check(payload.toString(), type, library.shapeOf(type), origin);
                    Object read = library.deserialize(checked.getBytes(UTF_8), type);
                    assertThat(read.toString().replaceAll("R\\d+", ""))
                            .isEqualTo(expected(new Member(Kind.PART, reader), payload));
                })
                .as("seed %s: %s as %s", SEED, payload, reader)
                .doesNotThrowAnyException();
    }

    private Map<String, Member> members(int depth) {
        Map<String, Member> members = new TreeMap<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            Kind kind = Kind.values()[random.nextInt(depth == 0 ? 2 : 4)];
            boolean part = kind == Kind.PART || kind == Kind.PARTS;
            members.put(
                    NAMES.get(random.nextInt(NAMES.size())), new Member(kind, part ? members(depth - 1) : Map.of()));
        }
        return members;
    }

    private Map<String, Member> readerOf(Map<String, Member> producer, boolean topLevel) {
        Map<String, Member> reader = members(topLevel ? 1 : 0);
        producer.forEach((name, member) -> {
            reader.remove(name);
            if ((topLevel && (name.equals("key") || ENVELOPES.contains(name))) || random.nextBoolean()) {
                reader.put(
                        name,
                        member.members().isEmpty()
                                ? member
                                : new Member(member.kind(), readerOf(member.members(), /* topLevel= */ false)));
            }
        });
        return reader;
    }

    private String declare(Map<String, Member> members) {
        StringJoiner components = new StringJoiner(", ", "(", ") {}");
        members.forEach((name, member) -> components.add(
                switch (member.kind()) {
                    case TEXT -> "String " + name;
                    case NUMBER -> "int " + name;
                    case PART -> declare(member.members()) + " " + name;
                    case PARTS -> "java.util.List<" + declare(member.members()) + "> " + name;
                }));
        String name = "R" + records.size();
        records.add("public record " + name + components);
        return name;
    }

    /** The producer omits some values, as it does nulls and zeros. */
    private JsonObject objectOf(Map<String, Member> members) {
        JsonObjectBuilder json = Json.createObjectBuilder();
        members.forEach((name, member) -> {
            if (random.nextInt(4) > 0) {
                json.add(
                        name,
                        switch (member.kind()) {
                            case TEXT -> Json.createValue("t" + random.nextInt(100));
                            case NUMBER -> Json.createValue(random.nextInt(100));
                            case PART -> objectOf(member.members());
                            case PARTS ->
                                Json.createArrayBuilder()
                                        .add(objectOf(member.members()))
                                        .build();
                        });
            }
        });
        return (random.nextInt(4) == 0 ? json.add(FLAG, false) : json).build();
    }

    /** A value as its record prints it, without the classes' names. */
    private static String expected(Member member, @Nullable JsonValue sent) {
        if (sent == null) {
            return member.kind() == Kind.NUMBER ? "0" : "null";
        }
        return switch (member.kind()) {
            case TEXT, NUMBER -> sent.toString().replace("\"", "");
            case PARTS ->
                "["
                        + expected(
                                new Member(Kind.PART, member.members()),
                                sent.asJsonArray().getFirst()) + "]";
            case PART -> {
                StringJoiner text = new StringJoiner(", ", "[", "]");
                member.members()
                        .forEach((name, each) -> text.add(
                                name + "=" + expected(each, sent.asJsonObject().get(name))));
                yield text.toString();
            }
        };
    }
}
