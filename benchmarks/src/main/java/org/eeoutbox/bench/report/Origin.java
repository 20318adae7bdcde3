package org.eeoutbox.bench.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The commit and the machine on which a run measures. */
@NullMarked
public final class Origin {

    public static final String COMMIT = "commit";

    private Origin() {}

    /** Ends in "-dirty" if there are uncommitted changes, other than to pages and to the record, which a run writes itself. */
    public static String commit() {
        try {
            String commit = output("git", "rev-parse", "--short=8", "HEAD");
            String changes =
                    output("git", "diff", "--name-only", "HEAD", "--", ":!*.md", ":!*.svg", ":!*/recorded.json");
            return commit.isEmpty() ? "unknown" : commit + (changes.isEmpty() ? "" : "-dirty");
        } catch (IOException e) {
            return "unknown";
        }
    }

    private static String output(String... command) throws IOException {
        Process process = new ProcessBuilder(command).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    public static String machine() {
        return Runtime.getRuntime().availableProcessors() + " processors, " + processor() + ", Java "
                + System.getProperty("java.version");
    }

    private static String processor() {
        String architecture = System.getProperty("os.arch");
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(architecture);
        } catch (IOException e) {
            return architecture;
        }
    }
}
