package org.eeoutbox.bench.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Extends a warm-up until the JIT compilers are quiet, since a busy one takes a core from the measurement. */
@NullMarked
public final class WarmUp {

    /** A JVM's compiler is quiet if it uses, or waits for, less than this share of one core. */
    private static final double QUIET = 0.1;

    /** A few seconds of the load that will be measured. */
    public interface Load<E extends Exception> {
        void run() throws E, InterruptedException;
    }

    private WarmUp() {}

    /** The time for which a warm-up may be extended. A quick run only reports the compilers' state. */
    public static Duration limit(boolean quick) {
        return quick ? Duration.ZERO : Duration.ofMinutes(1);
    }

    /** Runs the load once, and again until each JVM's compiler is quiet or the limit has passed. Prints which of the two happened. */
    public static <E extends Exception> void untilQuiet(
            String name, Collection<Long> pids, Duration limit, Load<E> load) throws E, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            double cores;
            do {
                cores = busiestCompiler(pids, load);
            } while (cores >= QUIET && System.nanoTime() - deadline < 0);
            System.out.printf(
                    Locale.ROOT,
                    "- warm-up of %s: the compiler is %s, and asks for %.2f of a core%n",
                    name,
                    cores < QUIET ? "quiet" : "NOT quiet",
                    cores);
        } catch (IOException e) {
            System.out.println(
                    "- warm-up of " + name + ": the compiler may not be quiet; its CPU time is unknown: " + e);
        }
    }

    private static <E extends Exception> double busiestCompiler(Collection<Long> pids, Load<E> load)
            throws E, InterruptedException, IOException {
        Map<Long, CpuTimes> before = new HashMap<>();
        for (long pid : pids) {
            before.put(pid, CpuTimes.ofCompiler(pid));
        }
        long start = System.nanoTime();
        load.run();
        double micros = 0;
        for (Map.Entry<Long, CpuTimes> jvm : before.entrySet()) {
            micros = Math.max(micros, CpuTimes.ofCompiler(jvm.getKey()).microsSince(jvm.getValue()));
        }
        return micros * 1e3 / (System.nanoTime() - start);
    }
}
