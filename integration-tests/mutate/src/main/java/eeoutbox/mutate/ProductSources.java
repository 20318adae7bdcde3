package eeoutbox.mutate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The main sources of the published modules, as they were when this was created. */
final class ProductSources {

    static final String BUILD = "Run: mvn -B -ntp package -Pquick,all -DskipTests";

    private static final String ROOT = "/src/main/java/";
    private static final Pattern HUNK = Pattern.compile("@@ \\S+ \\+(\\d+)(?:,(\\d+))? @@");

    /** A file, named relative to its source root as in {@code org/eeoutbox/Outbox.java}. */
    record ProductFile(String module, String name, List<String> lines) {

        String path() {
            return module + ROOT + name;
        }

        String className() {
            return name.substring(0, name.length() - ".java".length());
        }

        String simpleName() {
            return className().substring(name.lastIndexOf('/') + 1);
        }

        String line(int number) {
            return number >= 1 && number <= lines.size() ? lines.get(number - 1).strip() : "";
        }
    }

    final Path checkout;
    final Map<String, ProductFile> byName = new TreeMap<>();

    ProductSources(Path checkout) throws IOException {
        this.checkout = checkout;
        for (String path : git("ls-files", "--cached", "--others", "--exclude-standard", "*" + ROOT + "*.java")) {
            if (!path.matches("(benchmarks|compatibility|docs|examples|integration-tests)/.*|.*-info\\.java")
                    && Files.exists(checkout.resolve(path))) {
                String[] parts = path.split(ROOT, 2);
                byName.put(parts[1], new ProductFile(parts[0], parts[1], Files.readAllLines(checkout.resolve(path))));
            }
        }
    }

    /** The numbers of the lines that differ from the commit, by path. A file that has only moved has none. */
    Map<String, BitSet> changedSince(String commit) {
        Map<String, BitSet> changed = addedLines(git(
                "diff",
                "-U0",
                "-M",
                "-l0",
                "--no-color",
                "--no-ext-diff",
                "--no-prefix",
                "--end-of-options",
                commit + "^{commit}",
                "--",
                "*" + ROOT + "*.java"));
        List<String> untracked = git("ls-files", "--others", "--exclude-standard");
        for (ProductFile file : byName.values()) {
            if (untracked.contains(file.path())) {
                changed.computeIfAbsent(file.path(), any -> new BitSet())
                        .set(1, file.lines().size() + 1);
            }
        }
        return changed;
    }

    static Map<String, BitSet> addedLines(List<String> diff) {
        Map<String, BitSet> added = new HashMap<>();
        BitSet lines = new BitSet();
        for (String line : diff) {
            Matcher hunk = HUNK.matcher(line);
            if (line.startsWith("+++ ")) {
                lines = new BitSet();
                added.put(line.substring(4).strip(), lines);
            } else if (hunk.lookingAt()) {
                int first = Integer.parseInt(hunk.group(1));
                lines.set(first, first + (hunk.group(2) == null ? 1 : Integer.parseInt(hunk.group(2))));
            }
        }
        return added;
    }

    List<String> git(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-c", "core.quotePath=false"));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command)
                    .directory(checkout.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String output = new String(git.getInputStream().readAllBytes(), UTF_8);
            if (git.onExit().join().exitValue() != 0) {
                throw new MutateException("git " + arguments[0] + " failed; its message is above");
            }
            return output.lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
