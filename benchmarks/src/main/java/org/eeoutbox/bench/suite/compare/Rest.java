package org.eeoutbox.bench.suite.compare;

import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eeoutbox.bench.contenders.Statistics;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.contenders.Writing;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Memory;
import org.eeoutbox.bench.harness.Table;

/** What relays cost that have nothing to do, all at the same time: statements, and the memory of each process. */
final class Rest {

    static final String STATEMENTS = "statements/s";

    private static final long SETTLING_MILLIS = 2_000;

    private final Collection<Writing> contenders;
    private final Failures failures;

    Rest(Collection<Writing> contenders, Failures failures) {
        this.contenders = contenders;
        this.failures = failures;
    }

    void measure(Table table, int seconds) throws SQLException, InterruptedException {
        Map<Writing, Statistics> idle = new LinkedHashMap<>();
        for (Writing contender : contenders) {
            failures.alone(contender.name(), () -> {
                contender.lay(new Work(0, 1));
                contender.go();
                idle.put(contender, contender.database().statistics());
            });
        }
        Thread.sleep(SETTLING_MILLIS);
        for (Statistics statistics : idle.values()) {
            statistics.reset();
        }
        Thread.sleep(seconds * 1_000L);
        for (Map.Entry<Writing, Statistics> one : idle.entrySet()) {
            table.add(one.getKey().name(), STATEMENTS, one.getValue().statements() / seconds);
        }
        for (Writing contender : idle.keySet()) {
            failures.alone(contender.name(), () -> {
                try {
                    Memory.measure(table, contender.name(), contender.pid());
                } finally {
                    contender.halt();
                }
            });
        }
    }
}
