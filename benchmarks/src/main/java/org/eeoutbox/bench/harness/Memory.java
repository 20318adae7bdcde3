package org.eeoutbox.bench.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The memory of a JVM after a collection, in MB. */
public final class Memory {

    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");
    private static final Pattern USED = Pattern.compile(" used (\\d+)K");
    private static final Pattern LIVE_BYTES = Pattern.compile("Total\\s+\\d+\\s+(\\d+)");
    private static final double KB_PER_MB = 1024;

    /** Each look stops the JVM. */
    private static final long PAUSE_MILLIS = 20_000;

    private Memory() {}

    /** The most while something happens, by a look every few seconds and one after it. */
    public static double greatestHeap(long pid, Failures.Attempt what) throws Exception {
        double[] greatest = {0};
        Thread watch = new Thread(() -> {
            try {
                while (true) {
                    Thread.sleep(PAUSE_MILLIS);
                    greatest[0] = Math.max(greatest[0], busyHeap(pid));
                }
            } catch (InterruptedException | IOException e) {
                // It has happened; and if looking fails, the last look says so.
            }
        });
        watch.start();
        try {
            what.run();
        } finally {
            watch.interrupt();
            watch.join();
        }
        return Math.max(greatest[0], heap(pid));
    }

    /** Collects and counts in one pause. Between two commands, a drain would refill the young generation. */
    public static double busyHeap(long pid) throws IOException {
        return number(LIVE_BYTES, jcmd(pid, "GC.class_histogram")) / 1024;
    }

    private static double heap(long pid) throws IOException {
        jcmd(pid, "GC.run");
        return number(USED, jcmd(pid, "GC.heap_info"));
    }

    public static void measure(Table table, String row, long pid) throws IOException {
        table.add(row, "heap in use, MB", heap(pid));
        Path status = Path.of("/proc", Long.toString(pid), "status");
        if (Files.exists(status)) {
            table.add(row, "resident, MB", number(RESIDENT, Files.readString(status)));
        }
    }

    private static double number(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            throw new IllegalStateException("No '" + pattern + "' in: " + text);
        }
        return Long.parseLong(matcher.group(1)) / KB_PER_MB;
    }

    private static String jcmd(long pid, String command) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), Long.toString(pid), command)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
