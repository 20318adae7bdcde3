package org.eeoutbox.bench.suite.consumers;

import java.sql.SQLException;
import java.util.stream.IntStream;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Work;
import org.jspecify.annotations.NullMarked;

/** Fills a local channel of EE Outbox. The events must be a multiple of the aggregates, or sequences would have gaps. */
@NullMarked
final class LocalFeed implements Feed {

    /** An expression that counts the events which are neither settled nor quarantined. */
    static final String UNSETTLED = "(SELECT count(*) FROM outbox_event) + (SELECT count(*) FROM outbox_waiting)";

    /** The application's failing consumers reject this currency. */
    private static final String UNKNOWN_CURRENCY = "'\"XXX\"'";

    /** One event of each hundred, at a place that moves, so that they spread evenly over shards and aggregates. */
    private static final String FAILS = "i % 100 = i / 100 % 100";

    private final PayaraOutbox server;
    private final Effects effects;
    private final Variant variant;

    // The inbox remembers sequences, so each backlog continues the previous one.
    private int lastSequence;
    private int failed;

    LocalFeed(PayaraOutbox server, Effects effects, Variant variant) {
        this.server = server;
        this.effects = effects;
        this.variant = variant;
    }

    @Override
    public void prepare(Work work) throws SQLException {
        String payload = variant.hasFailures()
                ? "replace(%s, '\"EUR\"', CASE WHEN %s THEN %s ELSE '\"EUR\"' END)"
                        .formatted(work.payload(), FAILS, UNKNOWN_CURRENCY)
                : work.payload();
        server.clear();
        server.database().execute(PayaraOutbox.insert(work, variant.channel(), lastSequence, payload));
        server.database().settle();
        lastSequence += work.events() / work.aggregates();
        failed += failing(work);
    }

    @Override
    public int failing(Work work) {
        if (!variant.hasFailures()) {
            return 0;
        }
        return (int) IntStream.range(0, work.events())
                .filter(i -> i % 100 == i / 100 % 100)
                .count();
    }

    @Override
    public void release() throws SQLException {
        server.go();
    }

    /** Throws unless the failing events, and no others, are in quarantine. */
    @Override
    public void finish() throws SQLException, InterruptedException {
        effects.awaitNone(UNSETTLED);
        String found = server.database()
                .text("SELECT count(*) FILTER (WHERE fails) || ' failing and ' || count(*) FILTER (WHERE NOT fails)"
                        + " FROM (SELECT strpos(convert_from(payload, 'UTF8'), " + UNKNOWN_CURRENCY + ") > 0 AS fails"
                        + " FROM outbox_quarantine WHERE channel = '" + variant.channel() + "') q");
        if (!found.equals(failed + " failing and 0")) {
            throw new IllegalStateException("The channel %s had %d failing events, and has %s others in quarantine."
                    .formatted(variant.channel(), failed, found));
        }
    }
}
