package org.eeoutbox.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import org.eeoutbox.bench.harness.Table;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {

    private final Report report = new Report();

    @Test
    void writesEveryFigureAndEveryHeadline(@TempDir Path directory) throws Exception {
        report.setting("machine", "2 processors");
        Table table = report.table("drain", "How fast", "contender");
        table.add("outbox", "events/s", 100);
        table.add("outbox", "events/s", 200);
        report.headline("drain_growth", 0.95);
        report.headline("drain_vs_hand", OptionalDouble.empty());

        report.write(directory.resolve("bench.json"));

        JsonObject json = read(directory.resolve("bench.json"));
        JsonObject headline = json.getJsonObject("headline");
        assertThat(headline.keySet()).containsExactlyElementsOf(Report.HEADLINE);
        assertThat(headline.getJsonNumber("drain_growth").doubleValue()).isEqualTo(0.95);
        assertThat(headline.get("drain_vs_hand")).isEqualTo(JsonValue.NULL);
        assertThat(json.getJsonObject("settings").getString("machine")).isEqualTo("2 processors");
        assertThat(json.getJsonObject("tables")
                        .getJsonObject("drain")
                        .getJsonObject("outbox")
                        .getJsonArray("events/s"))
                .hasSize(2);
    }

    @Test
    void readsWhatItHasWritten(@TempDir Path directory) throws Exception {
        report.setting("machine", "2 processors");
        Table table = report.table("drain", "How fast", "contender");
        table.add("outbox", "events/s", 100);
        table.add("hand-read", "events/s", 1.5);
        table.add("hand-read", "out of order", 0);
        report.headline("drain_growth", 0.95);
        report.write(directory.resolve("bench.json"));

        Report read = Report.of(read(directory.resolve("bench.json")));

        assertThat(read.json()).isEqualTo(report.json());
        assertThat(read.part("drain")).isEqualTo(table.markdown());
        assertThat(read.part("settings")).isEqualTo("- machine: 2 processors\n");
        assertThat(read.part("headline")).contains("`drain_growth` | 0.95");
    }

    /** As when a connection stood still for a whole measurement. */
    @Test
    void writesTheOthersWhenOneIsNoNumber() {
        report.table("capture", "What it costs", "transaction").add("unordered", "ratio", Double.NaN);
        report.headline("capture_unordered", Double.POSITIVE_INFINITY);
        report.headline("drain_growth", 0.95);

        assertThat(report.json().toString())
                .contains("\"capture_unordered\":null", "\"drain_growth\":0.95", "\"ratio\":[null]");
    }

    @Test
    void tellsTheFiguresIfTheyCannotBeWritten(@TempDir Path directory) {
        Path file = directory.resolve("missing").resolve("bench.json");
        report.headline("drain_growth", 0.95);

        assertThatThrownBy(() -> report.write(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("\"drain_growth\":0.95");
    }

    @Test
    void tellsEachTableOnce() {
        report.table("drain", "First", "contender");
        assertThat(report.news()).contains("First");
        report.table("hot", "Second", "contender");
        assertThat(report.news()).contains("Second").doesNotContain("First");
    }

    @Test
    void refusesAnUnknownHeadline() {
        assertThatThrownBy(() -> report.headline("drain_vs_nobody", 1)).isInstanceOf(IllegalArgumentException.class);
    }

    private static JsonObject read(Path file) throws Exception {
        try (JsonReader reader = Json.createReader(Files.newInputStream(file))) {
            return reader.readObject();
        }
    }
}
