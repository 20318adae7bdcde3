package org.eeoutbox.jpa.retention;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.retention.RetentionRule.Kind;
import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;

/**
 * Records an application's retention rules, and logs where those of others prevail. Thread-safe.
 *
 * <p>A stopped application's periods apply until its rows have expired, or indefinitely if it had no relay. If it kept sequence
 * counters forever, they stay for about another month. If it had an archive, no history is removed until a deployment has an archive
 * of the same class for at least the same channels. A counter is kept for the longest period of the applications that use its channel.
 */
@NullMarked
public final class Registration {

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");

    /** Two attempts outlast a frozen node's idle timeout. */
    private static final int LOCK_TIMEOUT_SECONDS = 4;

    /** Far below the time after which others take an application for stopped. */
    private static final Duration RENEWAL = Duration.ofMinutes(10);

    private final Application application;
    private final Optional<DataSource> dataSource;
    private final Schema schema;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** The data source is the application's own; if it is empty, nothing is recorded. */
    public Registration(Application application, Optional<DataSource> dataSource, Schema schema) {
        this.application = application;
        this.dataSource = dataSource;
        this.schema = schema;
    }

    Application application() {
        return application;
    }

    /** Records the rules, outside any JTA transaction. A failure is logged, and keeps nothing else from working. */
    public void renew() {
        try {
            try {
                write(this::renew);
            } catch (SQLException e) {
                // Another node of this application may have inserted the same rows at the same time.
                write(this::renew);
            }
        } catch (SQLException e) {
            String consequence = consequence(e);
            warnOnce(
                    e.getSQLState() + consequence,
                    "OUTBOX-125 Cannot record this application's retention settings" + SqlErrors.describe(e)
                            + consequence);
        }
    }

    private String consequence(SQLException failure) {
        if (application.hasTimer() && DatabaseErrors.classify(failure) == DatabaseError.UNAVAILABLE) {
            return " They will be recorded when the database is available again.";
        }
        String risk =
                " Until that succeeds, other applications that share the outbox tables may remove its rows early.";
        if (String.valueOf(failure.getSQLState()).startsWith("42")) {
            return risk + " The persistence unit's data source needs the role outbox_application.";
        }
        return risk;
    }

    /** Whether {@link #renew} would change nothing but a time that is recent enough. */
    boolean isUpToDate(RetentionRules recorded) {
        Instant recent = recorded.now().minus(RENEWAL);
        Map<List<Object>, RetentionRule> own = own(recorded);
        return dataSource.isEmpty()
                || (obsolete(recorded).isEmpty()
                        && application.rules(recorded.now()).stream().allMatch(rule -> {
                            RetentionRule there = own.get(key(rule));
                            return there != null
                                    && hasSameSetting(there, rule)
                                    && there.seenAt().isAfter(recent);
                        }));
    }

    /** There are two rules per channel, so those that have not changed are renewed together. */
    private boolean renew(Sql sql) throws SQLException {
        RetentionRules recorded = RetentionRules.read(sql);
        Map<List<Object>, RetentionRule> own = own(recorded);
        RuleTable.touch(sql, application.name(), recorded.now());
        for (RetentionRule rule : application.rules(recorded.now())) {
            RetentionRule there = own.get(key(rule));
            if (there == null
                    || !application.hasTimer()
                    || !hasSameSetting(there, rule)
                    || !RuleTable.lapse(there).equals(RuleTable.lapse(rule))) {
                RuleTable.write(sql, rule, application.hasTimer());
            }
        }
        for (RetentionRule rule : obsolete(recorded)) {
            RuleTable.withdraw(sql, rule);
        }
        return true;
    }

    private Map<List<Object>, RetentionRule> own(RetentionRules recorded) {
        return recorded.all().stream()
                .filter(rule -> rule.application().equals(application.name()))
                .collect(Collectors.toMap(Registration::key, rule -> rule));
    }

    private static List<Object> key(RetentionRule rule) {
        return List.of(rule.kind(), rule.subject());
    }

    /** An archive's number is its progress. */
    private static boolean hasSameSetting(RetentionRule recorded, RetentionRule rule) {
        return rule.kind() == Kind.ARCHIVE || recorded.millis() == rule.millis();
    }

    private List<RetentionRule> obsolete(RetentionRules recorded) {
        RetentionRules current = recorded.with(application);
        List<RetentionRule> own = application.rules(recorded.now());
        Optional<RetentionRule> archive = current.archiveOf(application.name());
        return recorded.all().stream()
                .filter(rule -> rule.application().equals(application.name())
                        ? own.stream().noneMatch(kept -> RetentionRules.isSame(kept, rule))
                        : current.isStale(rule)
                                && archive.filter(mine -> current.replaces(mine, rule))
                                        .isPresent())
                .toList();
    }

    /** Tells the other applications that this one's archive has the history up to a time. */
    void archived(RetentionRule archive, Instant until) throws SQLException {
        write(sql -> {
            RuleTable.write(
                    sql,
                    new RetentionRule(
                            archive.application(), Kind.ARCHIVE, archive.subject(), until.toEpochMilli(), sql.now()),
                    true);
            return true;
        });
    }

    /** Logs why rows stay longer than this application's settings say. */
    void report(RetentionRules rules) {
        List<RetentionRule> own = application.rules(rules.now());
        for (RetentionRule rule : rules.all()) {
            // Counters expire by default, so this application has not asked for their removal.
            if (rule.kind() != Kind.ARCHIVE
                    && rule.kind() != Kind.COUNTERS
                    && own.stream()
                            .anyMatch(mine -> RetentionRules.isSame(mine, rule) && mine.millis() < rule.millis())) {
                warnOnce(
                        "OUTBOX-123 Rows are kept longer than this application's settings say, because the application '"
                                + rule.application() + "' shares the outbox tables and has " + rule.setting()
                                + ". If it no longer runs, see 'outboxctl doctor'.");
            }
        }
        for (RetentionRule archive : rules.otherArchives(application.name())) {
            if (rules.isStale(archive) && !rules.isReplaced(archive)) {
                warnOnce("OUTBOX-124 No history is removed until the application '" + archive.application()
                        + "' runs again, because " + archive.setting()
                        + " must get it first. If that application is retired, see 'outboxctl doctor'.");
            }
        }
    }

    private void write(Sql.Work<Boolean> work) throws SQLException {
        if (dataSource.isPresent()) {
            new SqlRunner(dataSource.get(), schema::context)
                    .commit(sql -> work.in(sql.withTimeout(LOCK_TIMEOUT_SECONDS)));
        }
    }

    private void warnOnce(String message) {
        warnOnce(message, message);
    }

    private void warnOnce(String key, String message) {
        if (logged.add(key)) {
            LOG.log(System.Logger.Level.WARNING, message);
        }
    }
}
