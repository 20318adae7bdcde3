package org.eeoutbox.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** One case of the table of releases: a change to one consumer, and all that happens around it. */
record SmallRelease(
        Change change,
        Part part,
        Inbox inbox,
        Transport transport,
        Sources sources,
        Calls calls,
        Course course,
        End end) {

    enum Change {
        ADDED,
        REMOVED,
        RENAMED
    }

    enum Part {
        CONSUMER,
        METHOD
    }

    enum Inbox {
        WITH_INBOX,
        WITHOUT_INBOX
    }

    enum Transport {
        LOCAL,
        BROKER
    }

    /** The values of {@code outbox.source}, of which an empty one is not set. */
    enum Sources {
        ONE_SOURCE("/shop", "/shop", null),
        NO_SOURCE("", "", null),
        SOURCE_ADDED("", "/shop", null),
        BLUE_AND_GREEN("/blue", "/green", null),
        WORKER_BESIDE_WEB("/worker", "/worker", "/web"),
        WORKER_WITHOUT_SOURCE("", "", "/web");

        final String before;
        final String after;

        /** That of a second application on the same channel, which gets no release; null if there is none. */
        final String web;

        Sources(String before, String after, String web) {
            this.before = before;
            this.after = after;
            this.web = web;
        }
    }

    /** What the changed part does on the first node that has it. Later nodes are mended. */
    enum Calls {
        SUCCEEDING,
        FAILING
    }

    enum Course {
        COMPLETED,
        /** Rolled back while an old node still runs. */
        WITHDRAWN,
        /** Rolled back after it was completed. */
        ROLLED_BACK,
        /** Withdrawn, and then completed. */
        REPEATED
    }

    /** How each release's last node ends. */
    enum End {
        STOPPED,
        KILLED
    }

    /** The renamed consumer also has another class, so nothing shows that it is the same code. */
    boolean renamesClass() {
        return change == Change.RENAMED && part == Part.CONSUMER;
    }

    boolean isRefused() {
        return renamesClass() && sources.before.equals(sources.after);
    }

    /** Every combination. Cases with the same {@link #deployments} are neighbours. */
    static List<SmallRelease> all() {
        List<List<Object>> rows = List.of(List.of());
        for (var component : SmallRelease.class.getRecordComponents()) {
            List<List<Object>> longer = new ArrayList<>();
            for (List<Object> row : rows) {
                for (Object value : component.getType().getEnumConstants()) {
                    List<Object> next = new ArrayList<>(row);
                    next.add(value);
                    longer.add(next);
                }
            }
            rows = longer;
        }
        return rows.stream().map(SmallRelease::of).toList();
    }

    private static SmallRelease of(List<Object> row) {
        return new SmallRelease(
                (Change) row.get(0),
                (Part) row.get(1),
                (Inbox) row.get(2),
                (Transport) row.get(3),
                (Sources) row.get(4),
                (Calls) row.get(5),
                (Course) row.get(6),
                (End) row.get(7));
    }

    /** Cases that together have every pair of values. Each adds as many new pairs as any other could. */
    static List<SmallRelease> everyPair() {
        List<SmallRelease> all = all();
        Set<List<Object>> open =
                all.stream().flatMap(each -> each.pairs().stream()).collect(Collectors.toCollection(HashSet::new));
        List<SmallRelease> chosen = new ArrayList<>();
        while (!open.isEmpty()) {
            SmallRelease best = Collections.max(
                    all,
                    Comparator.comparingLong(
                            each -> each.pairs().stream().filter(open::contains).count()));
            best.pairs().forEach(open::remove);
            chosen.add(best);
        }
        return chosen;
    }

    private List<List<Object>> pairs() {
        List<Object> values = values();
        List<List<Object>> pairs = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            for (int j = 0; j < i; j++) {
                pairs.add(List.of(values.get(j), values.get(i)));
            }
        }
        return pairs;
    }

    private List<Object> values() {
        return List.of(change, part, inbox, transport, sources, calls, course, end);
    }

    /** The values that decide what is deployed. */
    List<Object> deployments() {
        return List.of(change, part, inbox, transport, sources);
    }

    /** Half of the deployments make four calls at once, and the others have the default. Every pair of values occurs in both halves. */
    @SuppressWarnings("EnumOrdinal") // Any numbering would do.
    boolean callsOverlap() {
        return (change.ordinal() + part.ordinal() + inbox.ordinal() + transport.ordinal() + sources.ordinal()) % 2 == 0;
    }

    @Override
    public String toString() {
        return values().stream()
                .map(value -> value.toString().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining(" "));
    }
}
