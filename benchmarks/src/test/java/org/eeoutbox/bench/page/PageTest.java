package org.eeoutbox.bench.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.report.RecordFile;
import org.eeoutbox.bench.report.Report;
import org.junit.jupiter.api.Test;

class PageTest {

    @Test
    void thePageIsWhatTheRecordSays() throws Exception {
        String page = Files.readString(Path.of("results.md"));

        assertThat(Page.render(page, RecordFile.in(Path.of(".")).figures()))
                .as("benchmarks/results.md; 'bin/bench page' renders it")
                .isEqualTo(page);
    }

    @Test
    void theChartMatchesTheRecord() throws Exception {
        assertThat(Chart.svg(RecordFile.in(Path.of(".")).figures()))
                .as("benchmarks/results.svg; 'bin/bench page' renders it")
                .isEqualTo(Files.readString(Path.of("results.svg")));
    }

    @Test
    void barsAreProportionalAndMissingFiguresAreMarked() throws Exception {
        Report report = RecordFile.in(Path.of(".")).figures();
        Table drain = report.table("drain", "Drain", "contender");
        drain.add("outbox", "events/s", 100);
        drain.add("debezium", "events/s", 300);

        assertThat(Chart.svg(report))
                .containsPattern("EE Outbox.*width=\"70\".*>100<")
                .containsPattern("Debezium.*width=\"210\".*>300<")
                .containsPattern("gruelbox.*width=\"0\".*>not measured<");
    }

    @Test
    void theSustainedDrainIsThatOfTheLargeBacklog() throws Exception {
        Report report = RecordFile.in(Path.of(".")).figures();
        Table growth = report.table("growth", "Growth", "contender, events");
        growth.add("outbox, 200,000", "events/s", 333);
        growth.add("outbox, 2,000,000", "events/s", 222);

        assertThat(Chart.svg(report))
                .containsPattern("Sustained drain.*\n.*\n.*EE Outbox.*>222<")
                .doesNotContain(">333<");
    }

    @Test
    void theUnpairedSteadyRateIsInTheJsonButNotInTheSummary() {
        Report report = new Report();
        report.headline("sustained_per_s", 3_000);
        report.headline("sustained_vs_debezium", 1.5);

        assertThat(report.summary()).doesNotContain("sustained");
        assertThat(report.json().getJsonObject("headline").getInt("sustained_per_s"))
                .isEqualTo(3_000);
    }

    @Test
    void aMarkerSelectsColumnsByTheirJsonKeys() {
        Report report = new Report();
        Table table = report.table("latency", "Latency", "contender");
        table.add("outbox", "p50, ms", 100);
        table.add("outbox", "most, ms", 200);

        assertThat(Page.render("<!-- latency: most, ms -->\n<!-- end -->", report))
                .contains("| contender | max, ms |\n|---|---|\n| outbox | 200 |\n");
        assertThatThrownBy(() -> Page.render("<!-- latency: p75 -->\n<!-- end -->", report))
                .hasMessageContainingAll("p75", "p50, ms");
    }

    @Test
    void aMarkerSelectsRowsByAPartOfTheirNames() {
        Report report = new Report();
        Table table = report.table("growth", "Growth", "contender, events");
        table.add("outbox, 200,000", "events/s", 333);
        table.add("outbox, 2,000,000", "events/s", 222);

        assertThat(Page.render("<!-- growth[2,000,000]: events/s -->\n<!-- end -->", report))
                .contains("| outbox, 2,000,000 | 222 |")
                .doesNotContain("333");
    }

    @Test
    void replacesOnlyWhatIsBetweenMarkers() {
        Report report = new Report();
        report.table("drain", "How fast", "contender").add("outbox", "events/s", 200);

        assertThat(Page.render("Before\n<!-- drain -->\nold\n<!-- end -->\nafter\n", report))
                .isEqualTo("""
            Before
            <!-- drain -->

            How fast

            | contender | events/s |
            |---|---|
            | outbox | 200 |

            <!-- end -->
            after
            """);
    }

    @Test
    void refusesARecordWithoutATableOfThePage() {
        assertThatThrownBy(() -> Page.render("<!-- drain -->\n<!-- end -->", new Report()))
                .hasMessageContaining("no table drain");
    }
}
