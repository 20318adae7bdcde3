package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recurring event with a consumer that fails on one day. */
@OutboxTest(
        beans = QuarantinedDayTest.Reports.class,
        config = {"mp.messaging.outgoing.reports.connector=", "outbox.testing.parking=false"})
class QuarantinedDayTest {

    @ApplicationScoped
    public static class Reports {
        private final List<String> days = new ArrayList<>();
        private boolean repaired;

        @Incoming("reports")
        public void on(ReportDue due) {
            if (due.day().getDayOfMonth() == 11 && !repaired) {
                throw new PermanentFailureException("The day's figures do not add up.");
            }
            days.add(due.day().toString());
        }

        List<String> days() {
            return days;
        }

        void repair() {
            repaired = true;
        }
    }

    @Inject
    DailyReport report;

    @Inject
    Reports reports;

    @Inject
    TestOutbox outbox;

    @ParameterizedTest(name = "parking: {0}")
    @ValueSource(booleans = {false, true})
    void laterDaysAreProcessedAndTheQuarantinedOneCanFollow(boolean parking) {
        if (parking) {
            outbox.enableParking();
        }
        report.fireIfDue(Instant.parse("2027-01-11T12:00:00Z"));
        Throwable failure = catchThrowable(() -> {
            outbox.relay();
            outbox.relay();
        });
        assertThat(failure).hasRootCauseInstanceOf(PermanentFailureException.class);
        assertThat(outbox.quarantined()).hasSize(1);

        report.fireIfDue(Instant.parse("2027-01-12T12:00:00Z"));
        report.fireIfDue(Instant.parse("2027-01-13T12:00:00Z"));
        outbox.relay();
        assertThat(reports.days()).containsExactlyInAnyOrder("2027-01-12", "2027-01-13");

        reports.repair();
        outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("Fixed."), done -> {});
        outbox.relay();
        assertThat(reports.days()).hasSize(3).endsWith("2027-01-11");
    }
}
