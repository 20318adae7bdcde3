package org.eeoutbox.jpa.retention;

import static java.util.stream.Collectors.toSet;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.RetentionRule.Kind;
import org.jspecify.annotations.NullMarked;

/**
 * What all applications that share the tables ask for at one moment. Rows do not say whose they are, so the longest
 * period applies to each table, and history stays until every archive has it.
 *
 * @param now by the database's clock
 */
@NullMarked
public record RetentionRules(List<RetentionRule> all, Instant now) {

    /** A running application renews its rules at least every ten minutes. */
    private static final Duration STOPPED = Duration.ofHours(1);

    /** The recorded rules. */
    public static RetentionRules read(Sql sql) throws SQLException {
        return new RetentionRules(RuleTable.read(sql), sql.now());
    }

    /**
     * Returns these rules with an application's current settings in place of its recorded ones. The progress of its
     * archive is preserved.
     */
    RetentionRules with(Application application) {
        List<RetentionRule> rules = new ArrayList<>(all);
        rules.removeIf(rule -> rule.application().equals(application.name()));
        for (RetentionRule rule : application.rules(now)) {
            rules.add(archiveOf(application.name())
                    .filter(recorded -> isSame(recorded, rule))
                    .map(recorded ->
                            new RetentionRule(rule.application(), rule.kind(), rule.subject(), recorded.millis(), now))
                    .orElse(rule));
        }
        return new RetentionRules(rules, now);
    }

    static boolean isSame(RetentionRule one, RetentionRule other) {
        return one.kind() == other.kind() && one.subject().equals(other.subject());
    }

    Duration longest(Kind kind) {
        return Duration.ofMillis(of(kind).mapToLong(RetentionRule::millis).max().orElse(0));
    }

    /** Whether a counter that is idle since then may go. That of a channel that nobody lists gets the longest period. */
    boolean isCounterExpired(String channel, Instant idleSince, Duration own) {
        long period = of(Kind.COUNTERS)
                .filter(rule -> rule.subject().equals(channel))
                .mapToLong(RetentionRule::millis)
                .max()
                .orElseGet(() -> Math.max(longest(Kind.COUNTERS).toMillis(), own.toMillis()));
        return Duration.between(idleSince, now).toMillis() > period;
    }

    /** The rules by which a channel's counters never expire. */
    public List<RetentionRule> keepingCounters() {
        return of(Kind.COUNTERS)
                .filter(rule -> rule.millis() == RetentionRule.FOREVER)
                .toList();
    }

    /** The time before which an application may remove history, if it passes the rows to its own archive first. */
    Instant historyCutoff(String application) {
        return otherArchives(application).stream()
                .map(this::progress)
                .reduce(now.minus(longest(Kind.HISTORY)), (one, other) -> one.isBefore(other) ? one : other);
    }

    Optional<RetentionRule> archiveOf(String application) {
        return of(Kind.ARCHIVE)
                .filter(rule -> rule.application().equals(application))
                .findFirst();
    }

    /** The archives that an application cannot serve itself. */
    List<RetentionRule> otherArchives(String application) {
        Optional<RetentionRule> own = archiveOf(application);
        return of(Kind.ARCHIVE)
                .filter(other -> own.filter(mine -> replaces(mine, other)).isEmpty())
                .toList();
    }

    /** The time up to which an archive has the history. */
    Instant progress(RetentionRule archive) {
        return Instant.ofEpochMilli(of(Kind.ARCHIVE)
                .filter(other -> replaces(other, archive))
                .mapToLong(RetentionRule::millis)
                .max()
                .orElse(0));
    }

    /** An archive of the same class for at least the same channels is the same one, deployed under another name. */
    boolean replaces(RetentionRule successor, RetentionRule replaced) {
        return isSame(successor, replaced)
                && channels(successor.application()::equals).containsAll(channels(replaced.application()::equals));
    }

    /** Whether another application does the work of an archive. */
    boolean isReplaced(RetentionRule archive) {
        return of(Kind.ARCHIVE).anyMatch(other -> !other.equals(archive) && replaces(other, archive));
    }

    /**
     * The channels whose events an archive gets: its own, and those that nobody lists, except for parked copies. Its own
     * include those of a deployment that {@link #replaces} it, which may be its predecessor with one more channel.
     */
    Predicate<String> archivedChannels(RetentionRule archive) {
        Set<String> users = of(Kind.ARCHIVE)
                .filter(other -> replaces(other, archive))
                .map(RetentionRule::application)
                .collect(toSet());
        Set<String> own = channels(users::contains);
        Set<String> listed = channels(application -> true);
        return channel -> own.contains(channel)
                || (!listed.contains(channel) && ParkingChannel.parse(channel).isEmpty());
    }

    /** Whether the rule's application has not renewed it for a while. */
    boolean isStale(RetentionRule rule) {
        return rule.seenAt().plus(STOPPED).isBefore(now);
    }

    /** The rules of stopped applications that keep rows which the running ones, if there are any, would remove. */
    public List<RetentionRule> abandoned() {
        return all.stream()
                .filter(rule ->
                        isStale(rule) && all.stream().noneMatch(other -> !isStale(other) && keepsAsMuch(other, rule)))
                .toList();
    }

    private boolean keepsAsMuch(RetentionRule running, RetentionRule stopped) {
        return stopped.kind() == Kind.ARCHIVE
                ? replaces(running, stopped)
                : running.kind() == stopped.kind() && running.millis() >= stopped.millis();
    }

    private Set<String> channels(Predicate<String> application) {
        return of(Kind.HISTORY)
                .filter(rule -> application.test(rule.application()))
                .map(RetentionRule::subject)
                .collect(toSet());
    }

    private Stream<RetentionRule> of(Kind kind) {
        return all.stream().filter(rule -> rule.kind() == kind);
    }
}
