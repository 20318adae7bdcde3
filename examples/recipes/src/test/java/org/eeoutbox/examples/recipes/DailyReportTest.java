package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

/** The kit runs no timers; {@link ClusterIT} does. */
@OutboxTest
class DailyReportTest {

    @Inject
    DailyReport report;

    @Inject
    TestOutbox outbox;

    @Resource
    DataSource database;

    @Test
    void eachDayFiresOnceWhateverTheClocksAndTimersDo() throws SQLException {
        tick("2027-01-14T12:00:00+01:00");
        tick("2027-01-15T02:29:59.999+01:00");
        assertThat(days()).as("after an early timer").containsExactly("2027-01-14");

        tick("2027-01-15T02:30:00+01:00");
        tick("2027-01-15T02:29:57+01:00");
        tick("2027-01-15T02:30:57+01:00");
        assertThat(days()).as("with a second node whose clock is behind").containsExactly("2027-01-14", "2027-01-15");

        tick("2027-01-17T01:00:00+01:00");
        assertThat(days()).as("after a timer that is almost a day late").endsWith("2027-01-15", "2027-01-16");

        Rows.change(database, "DELETE FROM outbox_inbox WHERE event_id < '2027-01-16'");
        tick("2027-01-17T01:01:00+01:00");
        assertThat(days()).as("after retention has removed the earlier days").hasSize(3);

        // 02:30 does not exist on the first of these days, and comes twice on the second.
        tick("2027-03-28T03:30:00+02:00");
        tick("2027-10-31T02:30:00+02:00");
        tick("2027-10-31T02:00:00+01:00");
        tick("2027-10-31T02:30:00+01:00");
        assertThat(days()).containsExactly("2027-01-14", "2027-01-15", "2027-01-16", "2027-03-28", "2027-10-31");
    }

    @Test
    void twoTicksOfOneDayFireOneEvent() {
        report.fireIfDue(Instant.parse("2027-01-12T12:00:00Z"));
        report.fireIfDue(Instant.parse("2027-01-12T12:01:00Z"));

        assertThat(outbox.committed(ReportDue.class))
                .containsExactly(new ReportDue("sales", LocalDate.of(2027, 1, 12)));
    }

    @Test
    void aConcurrentTickFiresOnlyIfTheFirstRollsBack() throws Exception {
        Runnable monday = () -> tick("2027-01-11T02:30:00+01:00");
        Runnable tuesday = () -> tick("2027-01-12T02:30:00+01:00");

        Race.run(database, outbox::inTransaction, monday, Executors.callable(monday));
        Race.run(database, outbox::inRolledBackTransaction, tuesday, Executors.callable(tuesday));

        assertThat(days()).containsExactly("2027-01-11", "2027-01-12");
    }

    @Test
    void aFailedTickThrowsNothingAndTheNextOneFires() throws SQLException {
        Rows.change(database, "ALTER TABLE outbox_event ADD CONSTRAINT outage CHECK (channel <> 'reports')");
        report.tick();
        assertThat(days()).isEmpty();

        Rows.change(database, "ALTER TABLE outbox_event DROP CONSTRAINT outage");
        report.tick();
        assertThat(days()).hasSize(1);
    }

    private void tick(String time) {
        report.fireIfDue(OffsetDateTime.parse(time).toInstant());
    }

    private List<String> days() {
        return outbox.committed(ReportDue.class).stream()
                .map(due -> due.day().toString())
                .toList();
    }
}
