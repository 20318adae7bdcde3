package org.eeoutbox.bench.suite.consumers;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Memory;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.harness.WarmUp;
import org.eeoutbox.bench.suite.drain.Drain;
import org.jspecify.annotations.NullMarked;

/**
 * A consumer that drains backlogs. Every drain ends with a check of its effects.
 *
 * @param name its row in the tables
 * @param process where it runs
 * @param feed where its backlogs come from
 * @param effects where it writes
 */
@NullMarked
record MeasuredConsumer(String name, Contender process, Feed feed, Effects effects) {

    static final String PER_TRANSACTION = "events/transaction";

    /** The heap is sampled when these percentages of the backlog have taken effect. */
    private static final int[] HEAP_SAMPLES = {10, 50, 90};

    /** A local channel that is the only one measured in its server. */
    static MeasuredConsumer local(PayaraOutbox server, Variant variant) throws SQLException {
        Effects effects = new Effects(server.database());
        return new MeasuredConsumer(variant.row(), server, new LocalFeed(server, effects, variant), effects);
    }

    static MeasuredConsumer modulith(Contender peer) throws SQLException {
        String incomplete = "SELECT count(*) FROM event_publication WHERE completion_date IS NULL";
        Effects effects = new Effects(peer.database());
        return new MeasuredConsumer(Variant.MODULITH.row(), peer, Feed.peer(peer, effects, incomplete), effects);
    }

    /** Drains backlogs until the time is up, and at least one. */
    void warmUp(Work work, Duration time) throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + time.toNanos();
        do {
            prepare(work);
            feed.release();
            finish(work);
        } while (System.nanoTime() - deadline < 0);
    }

    /** Drains further backlogs while its JVM's compiler is busy, for at most about {@code limit}. */
    void warmUpUntilQuiet(Work work, Duration limit) throws SQLException, InterruptedException {
        WarmUp.untilQuiet(process.name(), process.pids(), limit, () -> warmUp(work, Duration.ZERO));
    }

    /** Adds one round's rate and CPU times to the table. */
    void measureRate(Table table, Work work, long brokerPid) throws SQLException, InterruptedException {
        prepare(work);
        Processors processors = new Processors(process.pids(), brokerPid);
        feed.release();
        double rate = finish(work);
        table.add(name, Drain.RATE, rate);
        processors.report(table, name, work.events());
        table.add(name, PER_TRANSACTION, effects.perTransaction());
    }

    /** The largest heap after a full collection during a drain, in MB. */
    double peakHeap(Work work) throws SQLException, InterruptedException, IOException {
        prepare(work);
        feed.release();
        double peak = 0;
        for (int percent : HEAP_SAMPLES) {
            effects.await((long) work.events() * percent / 100);
            double heap = Memory.busyHeap(process.pid());
            if (effects.count() < work.events()) {
                peak = Math.max(peak, heap);
            }
        }
        finish(work);
        if (peak == 0) {
            throw new IllegalStateException(name + " drained " + work + " before its heap could be sampled.");
        }
        return peak;
    }

    private void prepare(Work work) throws SQLException {
        feed.prepare(work);
        effects.clear();
    }

    private double finish(Work work) throws SQLException, InterruptedException {
        int expected = work.events() - feed.failing(work);
        effects.await(expected);
        feed.finish();
        effects.verify(expected, process.mustKeepOrder());
        double rate = effects.perSecond();
        System.err.printf(Locale.ROOT, "  %s: %s events at %,.0f/s%n", name, work.size(), rate);
        return rate;
    }
}
