package org.eeoutbox.jpa.store.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AnalysisScheduleTest {

    private final List<String> analyzed = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private Duration analysisTime = Duration.ZERO;
    private final AnalysisSchedule schedule = new AnalysisSchedule(() -> now.toNanos());

    /** A heartbeat, whose poll names these tables. */
    private void second(String... outgrown) {
        now = now.plusSeconds(1);
        schedule.polled(Set.of(outgrown));
        schedule.runDue(table -> {
            analyzed.add(table);
            now = now.plus(analysisTime);
        });
    }

    @Test
    void anAnalysisThatDoesNotHelpEndsUpHourly() {
        while (now.toDays() == 0) {
            second("waiting");
        }

        assertThat(analyzed).hasSize(11 + 23);
    }

    @Test
    void theNextBacklogDoesNotInheritThatPause() {
        while (now.toHours() < 2) {
            second("waiting");
        }
        analyzed.clear();

        second();
        second("waiting", "blocked");

        assertThat(analyzed).containsExactly("blocked", "waiting");
    }

    @Test
    void aBloatedTableThatKeepsFillingTakesATwentiethOfTheTime() {
        analysisTime = Duration.ofSeconds(1);

        while (now.toMinutes() < 10) {
            second("waiting");
            second();
        }

        assertThat(analyzed).hasSizeBetween(25, 30);
    }

    @Test
    void onlyAPollMakesATableDue() {
        second("waiting");
        second("waiting");

        now = now.plusDays(1);

        assertThat(schedule.isDue()).isFalse();
    }

    @Test
    void anInterruptSparesTheRemainingTables() {
        schedule.polled(Set.of("blocked", "waiting"));

        schedule.runDue(table -> {
            analyzed.add(table);
            Thread.currentThread().interrupt();
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(analyzed).containsExactly("blocked");
    }
}
