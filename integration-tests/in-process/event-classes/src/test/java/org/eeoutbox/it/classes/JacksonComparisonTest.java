package org.eeoutbox.it.classes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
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
 * Compares the checks' verdicts on classes with what JSON-B and Jackson do. An "accepted" class is mapped alike, and a "refused" one
 * differently. A "suspect" one is mapped alike, but is refused for an annotation that is not known to be harmless.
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
    void aClassIsAcceptedOnlyIfItReadsAsWithJackson(Row row) throws IOException {
        Object expected = JACKSON.readValue(row.json(), row.type());

        Throwable difference = catchThrowable(() -> assertReads(row.json(), expected));

        assertThat(verdictOnReading(row.type()))
                .as(row.source())
                .isEqualTo(row.verdict().replace("suspect", "refused"));
        assertThat(difference == null)
                .as("%s: %s", row.source(), difference)
                .isEqualTo(!row.verdict().equals("refused"));
    }

    /** The deployment cannot know these, so the delivery fails. */
    @ParameterizedTest
    @MethodSource("undecidable")
    void aClassWithoutTellingAnnotationsIsAcceptedIfItReadsWhatJsonbWrites(Row row) throws IOException {
        Object event = JACKSON.readValue(row.json(), row.type());

        assertThat(verdictOnReading(row.type())).isEqualTo("accepted");
        assertReads(new String(WRITER.serialize(event), UTF_8), event);
        assertThatThrownBy(() -> READER.read(
                        PayloadCheck.check(row.json(), row.type(), READER.shapeOf(row.type()), PayloadOrigin.UNKNOWN),
                        row.type()))
                .isInstanceOf(OutboxPayloadException.class);
    }

    @ParameterizedTest
    @MethodSource("fired")
    void aClassIsAcceptedOnlyIfItIsWrittenAsWithJackson(Row row) throws IOException {
        Object event = JACKSON.readValue(row.json(), row.type());
        Object expected = JACKSON.readTree(JACKSON.writeValueAsBytes(event));

        Object written = JACKSON.readTree(WRITER.serialize(event));

        assertThat(verdictOnWriting(row.type()))
                .as(row.source())
                .isEqualTo(row.verdict().replace("suspect", "refused"));
        assertThat(written.equals(expected))
                .as("%s: %s, and with Jackson %s", row.source(), written, expected)
                .isEqualTo(!row.verdict().equals("refused"));
    }

    private static void assertReads(String json, Object expected) {
        assertThat(READER.read(json, expected.getClass()))
                .usingRecursiveComparison()
                .isEqualTo(expected);
    }

    private static String verdictOnReading(Class<?> type) {
        return READER.readProblems(type, /* writtenByJsonb= */ false, CONFIG).isEmpty() ? "accepted" : "refused";
    }

    private static String verdictOnWriting(Class<?> type) {
        ClassChecks strict = new ClassChecks(WRITER, new PayloadInspector(/* jsonb= */ true, /* strict= */ true));
        return refuses(() -> strict.deployed(type))
                        || !new FiredClassCheck(CONFIG)
                                .withJsonb(WRITER.writtenClasses(type))
                                .isEmpty()
                ? "refused"
                : "accepted";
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
