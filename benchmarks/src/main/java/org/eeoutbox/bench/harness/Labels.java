package org.eeoutbox.bench.harness;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Display names of rows and columns. Their keys are part of the JSON output and cannot change. */
@NullMarked
final class Labels {

    private static final Map<String, String> BY_KEY = Map.of(
            "most, ms",
            "max, ms",
            "longest, ms",
            "max, ms",
            "greatest heap in use, MB",
            "peak heap, MB",
            "deployed within, s",
            "deployment, s",
            "latency is back after, s",
            "recovery, s",
            "slowest 1 %, ratio to none",
            "p99 vs no backlog",
            "transactions/s, ratio to none",
            "transactions/s vs no backlog",
            "throughput, ratio to by hand",
            "throughput vs baseline",
            "throughput in overload, ratio to before",
            "overload throughput vs steady",
            "sustained, events/s",
            "highest steady rate, events/s");

    private Labels() {}

    static String of(String key) {
        return BY_KEY.getOrDefault(key, key)
                .replaceFirst("under which (\\S+) events have left", "pinning $1 dead rows");
    }
}
