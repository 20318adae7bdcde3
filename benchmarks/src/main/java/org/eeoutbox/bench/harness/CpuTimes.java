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
                nanos.put(
                        thread,
                        Long.valueOf(
                                Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]));
            }
        } catch (IOException ended) {
            // Its time since the last reading is lost.
        }
    }

    public double microsSince(CpuTimes before) {
        return nanos.entrySet().stream()
                        .mapToLong(each -> each.getValue() - before.nanos.getOrDefault(each.getKey(), 0L))
                        .sum()
                / 1e3;
    }
}
