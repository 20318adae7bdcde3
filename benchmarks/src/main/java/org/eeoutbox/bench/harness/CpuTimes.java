package org.eeoutbox.bench.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The CPU time of some processes' threads. Linux counts it in nanoseconds, unlike {@link Processors}' ticks. */
@NullMarked
public record CpuTimes(Map<Path, Long> nanos) {

    /** All threads apart from JIT compilers. */
    public static CpuTimes of(List<Long> pids) throws IOException {
        return read(pids, false);
    }

    /** Includes the waits for a processor: on a full machine, a compiler with a long queue gets little CPU time. */
    static CpuTimes ofCompiler(long pid) throws IOException {
        return read(List.of(pid), true);
    }

    private static CpuTimes read(List<Long> pids, boolean compilers) throws IOException {
        Map<Path, Long> nanos = new HashMap<>();
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
                threads.forEach(thread -> add(thread, compilers, nanos));
            }
        }
        if (nanos.isEmpty()) {
            throw new IOException("Cannot read /proc/PID/task/*/schedstat, which this benchmark needs");
        }
        return new CpuTimes(nanos);
    }

    private static void add(Path thread, boolean compilers, Map<Path, Long> nanos) {
        try {
            if (Files.readString(thread.resolve("comm")).contains("CompilerThre") == compilers) {
                nanos.put(thread, parse(Files.readString(thread.resolve("schedstat")), compilers));
            }
        } catch (IOException ended) {
            // Its time since the last reading is lost.
        }
    }

    /** A schedstat file has the time on a processor, the time in a run queue, and the number of time slices. */
    static long parse(String schedstat, boolean withWaits) {
        String[] fields = schedstat.split(" ", -1);
        return Long.parseLong(fields[0]) + (withWaits ? Long.parseLong(fields[1]) : 0);
    }

    public double microsSince(CpuTimes before) {
        return nanos.entrySet().stream()
                        .mapToLong(each -> each.getValue() - before.nanos.getOrDefault(each.getKey(), 0L))
                        .sum()
                / 1e3;
    }
}
