package org.eeoutbox.it.classes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.it.classes.ClassTable.Row;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.eeoutbox.jpa.payload.ClassChecks;
import org.eeoutbox.jpa.payload.FiredClassCheck;
import org.eeoutbox.jpa.payload.JsonbPayloadReader;
import org.eeoutbox.jpa.payload.PayloadInspector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The checks of classes imitate Jackson and JSON-B, so this compares their verdicts with what the two libraries do. A class that is
 * "refused" fails the strict checks of payloads, and a "mistake" fails unless it is in {@code outbox.payload.accepted-classes}.
 */
@Tag("smoke")
class JacksonComparisonTest {

    private static final ObjectMapper JACKSON = JacksonPayloads.defaultMapper();
    private static final JsonbPayloadSerializer WRITER = new JsonbPayloadSerializer();
    private static final JsonbPayloadReader READER = JsonbPayloadSerializer.reader();
    private static final Config CONFIG = new SmallRyeConfigBuilder().build();

    private static ClassTable consumed;
    private static ClassTable fired;

    @BeforeAll
    static void compile(@TempDir Path forConsumed, @TempDir Path forFired) throws Exception {
        consumed = new ClassTable("consumed-classes.txt", forConsumed);
        fired = new ClassTable("fired-classes.txt", forFired);
    }

    @AfterAll
    static void close() throws IOException {
        consumed.close();
        fired.close();
    }

    static List<Row> consumed() {
        return consumed.rows.stream()
                .filter(row -> !undecidable().contains(row))
                .toList();
    }

    static List<Row> undecidable() {
        return consumed.rows.stream()
                .filter(row -> row.verdict().equals("undecidable"))
                .toList();
    }

    static List<Row> fired() {
        return fired.rows;
    }

    @ParameterizedTest
    @MethodSource("consumed")
    void aClassIsAcceptedExactlyIfItReadsAsWithJackson(Row row) throws IOException {
        Object expected = JACKSON.readValue(row.json(), row.type());

        Throwable difference = catchThrowable(() -> assertReads(row.json(), expected));

        assertThat(verdictOnReading(row.type())).as(row.source()).isEqualTo(row.verdict());
        assertThat(difference == null)
                .as("%s: %s", row.source(), difference)
                .isEqualTo(row.verdict().equals("accepted"));
    }

    /** The manual names these limits of the check. */
    @ParameterizedTest
    @MethodSource("undecidable")
    void aClassWithoutAnnotationsIsAcceptedIfItReadsWhatJsonbWrites(Row row) throws IOException {
        Object event = JACKSON.readValue(row.json(), row.type());

        assertThat(verdictOnReading(row.type())).isEqualTo("accepted");
        assertReads(new String(WRITER.serialize(event), UTF_8), event);
        assertThat(catchThrowable(() -> assertReads(row.json(), event))).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("fired")
    void aClassIsAcceptedExactlyIfItIsWrittenAsWithJackson(Row row) throws IOException {
        Object event = JACKSON.readValue(row.json(), row.type());
        Object expected = JACKSON.readTree(JACKSON.writeValueAsBytes(event));

        Object written = JACKSON.readTree(WRITER.serialize(event));

        assertThat(verdictOnWriting(row.type())).as(row.source()).isEqualTo(row.verdict());
        assertThat(written.equals(expected))
                .as("%s: %s, and with Jackson %s", row.source(), written, expected)
                .isEqualTo(row.verdict().equals("accepted"));
    }

    private static void assertReads(String json, Object expected) {
        assertThat(READER.read(json, expected.getClass()))
                .usingRecursiveComparison()
                .isEqualTo(expected);
    }

    private static String verdictOnReading(Class<?> type) {
        if (!READER.readProblems(type, /* writtenByJsonb= */ false).isEmpty()) {
            return "refused";
        }
        return READER.readMistakes(type, CONFIG).isEmpty() ? "accepted" : "mistake";
    }

    private static String verdictOnWriting(Class<?> type) {
        ClassChecks strict = new ClassChecks(WRITER, new PayloadInspector(/* jsonb= */ true, /* strict= */ true));
        if (refuses(() -> strict.deployed(type))) {
            return "refused";
        }
        return refuses(() -> new FiredClassCheck(CONFIG).check(type)) ? "mistake" : "accepted";
    }

    private static boolean refuses(Runnable check) {
        try {
            check.run();
            return false;
        } catch (OutboxConfigurationException e) {
            return true;
        }
    }
}
