package org.eeoutbox.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.spi.Backlog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applications send the API's records through their own REST resources. JSON-B reads a record with several constructors only
 * if one has {@code @JsonbCreator}.
 */
class ApiRecordsTest {

    private static final URL API =
            EventInfo.class.getProtectionDomain().getCodeSource().getLocation();
    private static final UUID ID = UUID.fromString("01900000-0000-7000-8000-000000000007");
    private static final Map<Type, Object> SAMPLES = Map.ofEntries(
            Map.entry(String.class, ID.toString()),
            Map.entry(UUID.class, ID),
            Map.entry(int.class, 2),
            Map.entry(long.class, 3L),
            Map.entry(boolean.class, true),
            Map.entry(OptionalInt.class, OptionalInt.of(4)),
            Map.entry(OptionalLong.class, OptionalLong.of(5)),
            Map.entry(Instant.class, Instant.parse("2026-01-02T03:04:05Z")),
            Map.entry(Duration.class, Duration.ofSeconds(6)));

    @AutoClose
    private static final Jsonb JSONB = JsonbBuilder.create();

    private static final ObjectMapper JACKSON =
            new ObjectMapper().registerModules(new Jdk8Module(), new JavaTimeModule());

    @Test
    void theSearchFindsTheKnownRecords() throws Exception {
        assertThat(withSeveralConstructors()).contains(EventInfo.class, Backlog.Standing.class, ReceivedEvent.class);
    }

    @ParameterizedTest
    @MethodSource("constructors")
    void jsonbReadsTheFieldsOfEachConstructor(Constructor<?> constructor) throws Exception {
        Class<?> type = constructor.getDeclaringClass();
        String json = withFieldsOf(constructor, JSONB.toJson(sample(type)));

        assertThat(JSONB.<Object>fromJson(json, (Type) type)).isEqualTo(call(constructor));
    }

    @ParameterizedTest
    @MethodSource("constructors")
    void jacksonReadsTheFieldsOfEachConstructor(Constructor<?> constructor) throws Exception {
        Class<?> type = constructor.getDeclaringClass();
        String json = withFieldsOf(constructor, JACKSON.writeValueAsString(sample(type)));

        assertThat(JACKSON.readValue(json, type)).isEqualTo(call(constructor));
    }

    /** As in outboxctl. */
    @ParameterizedTest
    @MethodSource("withSeveralConstructors")
    void aRecordLoadsWithoutJsonb(Class<?> type) throws Exception {
        try (URLClassLoader loader = new URLClassLoader(new URL[] {API}, ClassLoader.getPlatformClassLoader())) {
            assertThat(Class.forName(type.getName(), true, loader).getConstructors())
                    .hasSameSizeAs(type.getConstructors())
                    .allSatisfy(constructor ->
                            assertThat(constructor.getAnnotations()).isEmpty());
        }
    }

    static Stream<Constructor<?>> constructors() throws Exception {
        return withSeveralConstructors().stream().flatMap(type -> Stream.of(type.getConstructors()));
    }

    static List<Class<?>> withSeveralConstructors() throws Exception {
        Path location = Path.of(API.toURI());
        List<Class<?>> found = new ArrayList<>();
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location)) {
            Path root = jar == null ? location : jar.getPath("/");
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.toList()) {
                    String name = root.relativize(file).toString().replaceAll("[/\\\\]", ".");
                    if (name.endsWith(".class") && !name.contains(".internal.")) {
                        found.add(Class.forName(
                                name.replaceFirst("\\.class$", ""), false, EventInfo.class.getClassLoader()));
                    }
                }
            }
        }
        return found.stream()
                .filter(type -> type.isRecord() && Modifier.isPublic(type.getModifiers()))
                .filter(type -> type.getDeclaredConstructors().length > 1)
                .toList();
    }

    /** An earlier release wrote only the fields that its constructor took. */
    private static String withFieldsOf(Constructor<?> constructor, String json) throws Exception {
        ObjectNode object = (ObjectNode) JACKSON.readTree(json);
        return object.retain(Stream.of(constructor.getParameters())
                        .map(parameter -> parameter.getName())
                        .toList())
                .toString();
    }

    private static Object call(Constructor<?> constructor) throws ReflectiveOperationException {
        List<Object> arguments = new ArrayList<>();
        for (Type parameter : constructor.getGenericParameterTypes()) {
            arguments.add(sample(parameter));
        }
        return constructor.newInstance(arguments.toArray());
    }

    /** A value in which nothing is empty or zero. */
    private static Object sample(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
            return Optional.of(sample(generic.getActualTypeArguments()[0]));
        } else if (type instanceof Class<?> plain && plain.isEnum()) {
            return plain.getEnumConstants()[0];
        } else if (type instanceof Class<?> plain && plain.isRecord()) {
            return call(plain.getConstructor(Stream.of(plain.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new)));
        }
        assertThat(SAMPLES).containsKey(type);
        return SAMPLES.get(type);
    }
}
