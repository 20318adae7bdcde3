package org.eeoutbox.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecordedTest {

    private final Report before = new Report();
    private final Recorded recorded = new Recorded(before);

    @BeforeEach
    void record() {
        before.headline("drain_vs_hand", 0.40);
        before.headline("claim_degradation", 2.0);
        before.headline("latency200_p50_ms", 1.0);
        before.headline("drain_growth", OptionalDouble.empty());
    }

    @Test
    void cpuPerEventAndDeploymentTimeMayFallButNotRise() {
        before.headline("drain_cpu_vs_hand", 3.0);
        before.headline("deployment_ratio", 2.0);
        Report report = new Report();
        report.headline("drain_cpu_vs_hand", 1.0);
        report.headline("deployment_ratio", 1.0);
        assertThat(recorded.complaints(report, true)).isEmpty();

        report.headline("drain_cpu_vs_hand", 4.1);
        report.headline("deployment_ratio", 2.7);
        assertThat(recorded.complaints(report, true))
                .containsExactly("drain_cpu_vs_hand was 3.00 and is 4.10", "deployment_ratio was 2.00 and is 2.70");
    }

    @Test
    void namesWhatHasBecomeMuchWorse() {
        Report report = new Report();
        report.headline("drain_vs_hand", 0.29);
        report.headline("claim_degradation", 2.7);

        assertThat(recorded.complaints(report, true))
                .containsExactly("drain_vs_hand was 0.40 and is 0.29", "claim_degradation was 2.00 and is 2.70");
    }

    @Test
    void toleratesNoiseAndWhatOneOfTheRunsHasNotMeasured() {
        Report report = new Report();
        report.headline("drain_vs_hand", 0.31);
        report.headline("claim_degradation", 2.6);
        report.headline("drain_growth", 0.1);
        report.headline("latency200_p50_ms", 100);

        assertThat(recorded.complaints(report, true)).isEmpty();
    }

    @Test
    void missesARatioOnlyOfThoseWhoWereToTakePart() {
        Report report = new Report();
        report.headline("claim_degradation", 2);
        report.headline("drain_vs_hand", OptionalDouble.empty());

        assertThat(recorded.complaints(report, true))
                .containsExactly("drain_vs_hand is recorded, but could not be measured");
        assertThat(recorded.complaints(report, false)).isEmpty();
    }

    @Test
    void complainsWhenThereIsNothingToCompare() {
        Report report = new Report();
        report.headline("drain_growth", 0.9);
        report.headline("latency200_p50_ms", 1);

        assertThat(recorded.complaints(report, true)).singleElement().asString().contains("No ratio");
    }

    @Test
    void acceptsARatioThatRecoversWhenItIsMeasuredAgain() throws Exception {
        Report report = drain(0.20);
        Deque<Report> repeats = new ArrayDeque<>(List.of(drain(0.38), drain(0.10)));

        recorded.recheck(report, repeats::remove);

        assertThat(repeats).hasSize(1);
        assertThat(recorded.complaints(report, true)).isEmpty();
    }

    @Test
    void failsARatioThatIsWorseThreeTimesAndDoesNotRepeatLaterTablesForIt() throws Exception {
        Report report = drain(0.20);
        Deque<Report> repeats = new ArrayDeque<>(List.of(drain(0.25), drain(0.29), drain(0.40)));

        recorded.recheck(report, repeats::remove);
        report.headline("claim_degradation", 2.0);
        recorded.recheck(report, repeats::remove);

        assertThat(repeats).hasSize(1);
        assertThat(recorded.complaints(report, true))
                .containsExactly("drain_vs_hand was 0.40 and is 0.20, then 0.25, then 0.29");
    }

    @Test
    void aRepeatThatMeasuresNothingClearsNothing() throws Exception {
        Report report = drain(0.20);

        recorded.recheck(report, Report::new);

        assertThat(recorded.complaints(report, true)).containsExactly("drain_vs_hand was 0.40 and is 0.20");
    }

    private static Report drain(double ratio) {
        Report report = new Report();
        report.headline("drain_vs_hand", ratio);
        return report;
    }
}
