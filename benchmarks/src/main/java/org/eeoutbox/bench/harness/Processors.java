package org.eeoutbox.bench.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The processors' time that a backlog takes, by who uses it: where a contender's limit lies. */
public final class Processors {

    private static final String COLUMN = "%s, µs/event";

    /** The column of the JVM that delivers, with its compiler and garbage collector. */
    public static final String RELAY = COLUMN.formatted("relay");

    /** The columns that a relay's design determines; the broker gets the same events from every contender. */
    public static final List<String> DATABASE_AND_RELAY = List.of(COLUMN.formatted("database"), RELAY);

    /** Where proc(5) has utime, stime, cutime and cstime, counted from the field behind the name. */
    private static final int FIRST_TIME = 11;

    private static final int TIMES = 4;
    private static final long MILLIS_OF_TICK = 10;

    private final Set<Long> relays;
    private final long broker;
    private final Map<String, Duration> before;

    /** Counts from now on. */
    public Processors(Set<Long> relays, long broker) {
        this.relays = relays;
        this.broker = broker;
        before = used();
    }

    private Map<String, Duration> used() {
        Map<String, Duration> used = new LinkedHashMap<>();
        // A connection that has just ended has no command any more, and its server has not counted it yet.
        used.put(
                "database",
                used(process -> isPostgres(process)
                        || process.parent().filter(Processors::isPostgres).isPresent()));
        used.put("relay", used(relays));
        used.put("broker", used(Set.of(broker)));
        return used;
    }

    private static boolean isPostgres(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/postgres");
    }

    private static Duration used(Predicate<ProcessHandle> which) {
        return ProcessHandle.allProcesses().filter(which).map(Processors::used).reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration used(Set<Long> pids) {
        return pids.stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .map(Processors::used)
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration used(ProcessHandle process) {
        try {
            return used(Path.of("/proc/" + process.pid() + "/stat"));
        } catch (IOException e) {
            // It has ended, or this is no Linux.
            return process.info().totalCpuDuration().orElse(Duration.ZERO);
        }
    }

    /**
     * The processors' time of a process or thread, with what its children have used that have ended: each of
     * PostgreSQL's connections is a process.
     *
     * @param file as proc(5) describes it
     */
    public static Duration used(Path file) throws IOException {
        String stat = Files.readString(file);
        // The name, in brackets, may have blanks.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long ticks = IntStream.range(FIRST_TIME, FIRST_TIME + TIMES)
                .mapToLong(field -> Long.parseLong(fields[field]))
                .sum();
        return Duration.ofMillis(ticks * MILLIS_OF_TICK);
    }

    /** What was used since, for each of so many events. */
    public void report(Table table, String row, long events) {
        used().forEach((program, now) -> table.add(
                row,
                String.format(COLUMN, program),
                now.minus(before.get(program)).toNanos() / 1_000.0 / events));
    }
}
