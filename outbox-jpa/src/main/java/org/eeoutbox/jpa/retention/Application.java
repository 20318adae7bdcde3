package org.eeoutbox.jpa.retention;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.eeoutbox.jpa.retention.RetentionRule.Kind;
import org.eeoutbox.spi.PublishedArchive;
import org.jspecify.annotations.NullMarked;

/**
 * One of the applications that share the tables, with its retention settings.
 *
 * @param name see {@link #name(String, Collection)}
 * @param archiveName the bean classes of its archives
 * @param hasTimer whether something renews its rules and calls its archives while it runs
 */
@NullMarked
public record Application(
        String name,
        Set<String> channels,
        RetentionPeriods periods,
        Iterable<PublishedArchive> archives,
        String archiveName,
        boolean hasTimer) {

    private static final int MAX_DEPLOYMENT = 200;
    private static final int MAX_SUBJECT = 255;

    /**
     * Names an application. The deployment's name is not enough, since every container may call its WAR ROOT. Two names
     * for one application only keep rows longer, whereas one name for two would lose them.
     *
     * @param traits what else tells applications apart, such as event types and consumers; in any order
     */
    public static String name(String deployment, Collection<String> traits) {
        UUID digest =
                UUID.nameUUIDFromBytes((deployment + '\n' + String.join("\n", new TreeSet<>(traits))).getBytes(UTF_8));
        return shorten(deployment.replaceAll("[^\\p{L}\\p{N}_./-]", "_"), MAX_DEPLOYMENT)
                + '#'
                + digest.toString().substring(0, 8);
    }

    boolean hasArchive() {
        return hasTimer && archives.iterator().hasNext();
    }

    List<RetentionRule> rules(Instant now) {
        List<RetentionRule> rules = new ArrayList<>();
        rules.add(new RetentionRule(name, Kind.INBOX, "", periods.inbox().toMillis(), now));
        rules.add(new RetentionRule(name, Kind.AUDIT, "", periods.audit().toMillis(), now));
        long history = periods.published().toMillis();
        long counters = periods.counters().map(Duration::toMillis).orElse(RetentionRule.FOREVER);
        rules.add(new RetentionRule(name, Kind.HISTORY, "", history, now));
        for (String channel : new TreeSet<>(channels)) {
            rules.add(new RetentionRule(name, Kind.HISTORY, channel, history, now));
            rules.add(new RetentionRule(name, Kind.COUNTERS, channel, counters, now));
        }
        if (hasArchive()) {
            rules.add(new RetentionRule(name, Kind.ARCHIVE, shorten(archiveName, MAX_SUBJECT), 0, now));
        }
        return rules;
    }

    private static String shorten(String text, int length) {
        return text.substring(0, Math.min(text.length(), length));
    }
}
