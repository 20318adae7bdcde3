package eeoutbox.mutate;

import eeoutbox.mutate.MutantResult.Verdict;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The mutants of a run by their keys, with a title that says how they were chosen. Not thread-safe. */
record RunResults(String title, Map<String, MutantResult> mutants) implements Serializable {

    static RunResults load(Path folder) {
        if (!Files.exists(folder.resolve("state"))) {
            throw new MutateException(folder + " has no earlier run; start one with --since or a class name");
        }
        return SavedObjects.read(folder.resolve("state"), RunResults.class);
    }

    void save(Path folder) throws IOException {
        SavedObjects.write(folder.resolve("state"), this);
        Files.writeString(folder.resolve("report.txt"), report(verdict -> true));
    }

    String report(Predicate<Verdict> listed) {
        return mutants.values().stream()
                        .filter(result -> listed.test(result.verdict()))
                        .sorted(Comparator.comparing(MutantResult::verdict).thenComparing(MutantResult::description))
                        .map(result -> result.text() + "\n")
                        .collect(Collectors.joining())
                + summary();
    }

    private String summary() {
        long tried = mutants.size() - count(Verdict.PENDING);
        long killed = count(Verdict.KILLED) + count(Verdict.TIMEOUT);
        return """
                mutate: %s
                mutate: killed %d of %d (%d%%), %d of them by timeout; survived %d, unfinished %d, uncovered %d%s
                """.formatted(
                        title,
                        killed,
                        tried,
                        100 * killed / Math.max(1, tried),
                        count(Verdict.TIMEOUT),
                        count(Verdict.SURVIVED),
                        count(Verdict.UNFINISHED),
                        count(Verdict.UNCOVERED),
                        tried == mutants.size() ? "" : "; --again tries the remaining " + count(Verdict.PENDING));
    }

    private long count(Verdict verdict) {
        return mutants.values().stream()
                .filter(result -> result.verdict() == verdict)
                .count();
    }
}
