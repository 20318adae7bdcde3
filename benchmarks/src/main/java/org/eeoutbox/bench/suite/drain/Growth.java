package org.eeoutbox.bench.suite.drain;

import java.util.OptionalDouble;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Memory;
import org.eeoutbox.bench.harness.Table;
import org.jspecify.annotations.NullMarked;

/** Compares the drain of a large backlog with that of a standard one before and after it. */
@NullMarked
public final class Growth {

    private static final String HEAP = "greatest heap in use, MB";

    private final Table table;
    private final Work standard;
    private final Work large;

    public Growth(Table table, Work standard, Work large) {
        this.table = table;
        this.standard = standard;
        this.large = large;
    }

    /** Measures one of a contender's rounds. */
    public void measure(Contender contender, Drain drain) throws Exception {
        if (rate(contender.name(), standard).isEmpty()) {
            measure(contender, drain, standard);
        }
        measure(contender, drain, large);
        measure(contender, drain, standard);
    }

    private void measure(Contender contender, Drain drain, Work work) throws Exception {
        String row = row(contender.name(), work);
        Table one = new Table("", "");
        double heap = Memory.greatestHeap(contender.pid(), () -> drain.measure(one, work, 1));
        for (String column : one.columns()) {
            table.add(row, column, one.median(contender.name(), column).orElseThrow());
        }
        table.add(row, HEAP, heap);
    }

    /** The share of its standard throughput that a contender keeps; NaN if it was not measured. */
    public double kept(String contender) {
        return rate(contender, large).orElse(Double.NaN)
                / rate(contender, standard).orElse(Double.NaN);
    }

    private OptionalDouble rate(String contender, Work work) {
        return table.median(row(contender, work), Drain.RATE);
    }

    public static String row(String contender, Work work) {
        return contender + ", " + work.size();
    }
}
