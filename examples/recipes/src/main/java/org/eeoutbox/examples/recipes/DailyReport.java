package org.eeoutbox.examples.recipes;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import org.eeoutbox.Inbox;

/** Fires one event a day, however many nodes run it. */
@Singleton
@TransactionManagement(TransactionManagementType.BEAN)
public class DailyReport {

    private static final System.Logger LOG = System.getLogger(DailyReport.class.getName());
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final LocalTime TIME = LocalTime.of(2, 30);

    @Inject
    Inbox inbox;

    @Inject
    Event<ReportDue> due;

    /** Payara removes a timer that fails twice in a row, so this throws nothing, and the inbox owns the transaction. */
    @Schedule(hour = "*", minute = "*", persistent = false)
    public void tick() {
        try {
            fireIfDue(Instant.now());
        } catch (Exception e) {
            LOG.log(Level.WARNING, "Could not fire the daily report. The next tick tries again.", e);
        }
    }

    /** Fires the event of the latest day whose time has come, unless a node has done so. */
    public void fireIfDue(Instant now) {
        LocalDate today = LocalDate.ofInstant(now, ZONE);
        boolean early = now.isBefore(today.atTime(TIME).atZone(ZONE).toInstant());
        LocalDate day = early ? today.minusDays(1) : today;
        inbox.process(day.toString(), "daily-report", () -> due.fire(new ReportDue("sales", day)));
    }
}
