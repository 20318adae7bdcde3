package org.eeoutbox.it.classes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import javax.tools.ToolProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads every form of JSON value into every property type, as a delivery does, and compares the result with values.txt. */
@Tag("smoke")
@Tag("guard")
class ValueTableTest {
    private static final String KEPT = "(kept)";
    private static final String ABSENT = "absent";
    private static final Map<String, String> ZEROS = Map.of(
            "boolean", "false", "byte", "0", "short", "0", "int", "0", "long", "0", "float", "0.0", "double", "0.0",
            "char", "\0");

    private static final Map<String, List<String>> TABLE = new LinkedHashMap<>();
    private static final List<String> FORMS = new ArrayList<>(List.of(ABSENT, "null"));
    private static URLClassLoader classes;

    @ApplicationScoped
    public static class AnyConsumer {
        @Incoming("values")
        public void on(String text, EventMetadata event) {}
    }

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Files.readString(Path.of("src/test/resources/values.txt"))
                .replace("\n  ", " ")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" \\| "))
                .forEach(cells -> TABLE.put(cells[0], List.of(cells[1].split(" "))));
        FORMS.addAll(TABLE.remove("forms"));
        StringBuilder source = new StringBuilder("""
                import java.math.*; import java.net.*; import java.time.*; import java.util.*; import java.util.concurrent.atomic.*;
                public class Values { public enum Color { RED, GREEN } public record Part(int a) {}
                """);
        int index = 0;
        for (String type : TABLE.keySet()) {
            source.append("public record Record%1$s(%2$s v) {} public static class Class%1$s { public %2$s v; }%n"
                    .formatted(index++, type));
        }
        Path file = Files.writeString(folder.resolve("Values.java"), source + "}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()))
                .isZero();
        classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, ValueTableTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        classes.close();
    }

    @ParameterizedTest
    @CsvSource({"B, Record", "B, Class", "J, Record", "J, Class"})
    void eachCellHasItsValueOrIsKept(String library, String kind) throws Exception {
        List<String> wrong = new ArrayList<>();
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(ValueTableTest.class)
                            .change(
                                    List.of(AnyConsumer.class),
                                    library.equals("B") ? List.of(JacksonPayloads.class) : List.of()),
                    Map.of(
                            "mp.messaging.incoming.values.connector",
                            "smallrye-kafka",
                            "mp.messaging.incoming.values.group.id",
                            "shop"));
            ConsumerRegistry registry =
                    container.beans().select(ChannelExtension.class).get().registry(container.beans());
            int index = 0;
            for (String type : TABLE.keySet()) {
                Class<?> owner = classes.loadClass("Values$" + kind + index++);
                Map<String, String> expected = expected(type, library);
                for (String form : FORMS) {
                    String read = read(registry, owner, form);
                    if (!read.equals(expected.getOrDefault(form, KEPT))) {
                        wrong.add(type + " " + form + " gives " + read);
                    }
                }
            }
        }

        assertThat(wrong)
                .as("%s of %s cells", wrong.size(), TABLE.size() * FORMS.size())
                .isEmpty();
    }

    private static Map<String, String> expected(String type, String library) {
        Map<String, String> cells = new HashMap<>(Map.of(ABSENT, ZEROS.getOrDefault(type, "null")));
        if (!ZEROS.containsKey(type)) {
            cells.put("null", "null");
        }
        for (String entry : TABLE.get(type)) {
            if (entry.equals("*")) {
                FORMS.stream()
                        .filter(form -> !cells.containsKey(form) && !form.matches("[\\[{].*"))
                        .forEach(form -> cells.put(form, form.replace("'", "")));
            } else if (!entry.matches("[BJ]:.*") || entry.startsWith(library)) {
                String[] cell = entry.replaceFirst("^[BJ]:", "").split("=", 2);
                assertThat(FORMS).contains(cell[0]);
                cells.put(cell[0], cell.length > 1 ? cell[1] : cell[0].replace("'", ""));
            }
        }
        return cells;
    }

    private static String read(ConsumerRegistry registry, Class<?> owner, String form)
            throws ReflectiveOperationException {
        String json = form.equals(ABSENT) ? "{}" : "{\"v\":" + form.replace('\'', '"') + "}";
        Field field = owner.getDeclaredField("v");
        field.setAccessible(true);
        try {
            return text(field.get(
                    registry.decode(new Envelope(EventMetadata.of(Map.of(), Map.of()), json.getBytes(UTF_8)), owner)));
        } catch (OutboxPayloadException e) {
            return KEPT;
        }
    }

    /** An optional stands for its content. */
    @SuppressWarnings("JavaUtilDate") // Applications still have it in their events.
    private static String text(Object value) {
        if (value instanceof Date date) {
            return date.toInstant().toString();
        } else if (value instanceof Calendar calendar) {
            return calendar.toInstant().toString();
        } else if (value instanceof TimeZone zone) {
            return zone.getID();
        } else if (value instanceof BigInteger number && number.bitLength() > 64) {
            return new BigDecimal(number).stripTrailingZeros().toString();
        } else if (value instanceof Float number) {
            // JDKs differ in how many digits they print.
            return number.toString().replace("1.79910725E12", "1.7991072E12");
        }
        String text = Arrays.deepToString(new Object[] {value});
        return text.substring(1, text.length() - 1)
                .replace(", ", ",")
                .replaceFirst("^Optional\\w*\\.empty$", "null")
                .replaceFirst("^Optional\\w*\\[(.*)]$", "$1");
    }
}
