package eeoutbox.mutate;

import java.io.Serializable;
import java.util.Set;

/**
 * What is known about one mutant of a run.
 *
 * @param file the {@link ProductSources.ProductFile#name() name} of its file
 * @param description its place, mutation and source line
 * @param passed the tests that it has survived, each with the time of the test's recording
 */
record MutantResult(String file, String description, Verdict verdict, String detail, Set<String> passed, long triedAt)
        implements Serializable {

    enum Verdict {
        SURVIVED,
        /** It has survived the tests that fit into the budget. */
        UNFINISHED,
        UNCOVERED,
        TIMEOUT,
        KILLED,
        PENDING;

        boolean killed() {
            return this == KILLED || this == TIMEOUT;
        }
    }

    static MutantResult pending(SourceMutant mutant) {
        String description = "%s:%d %s\n    %s"
                .formatted(
                        mutant.file().path(),
                        mutant.line(),
                        mutant.details().getDescription().replaceAll("\\b([a-z]\\w*/)+", ""),
                        mutant.file().line(mutant.line()));
        return new MutantResult(mutant.file().name(), description, Verdict.PENDING, "not tried yet", Set.of(), 0);
    }

    String text() {
        return verdict + " " + description + "\n    " + detail;
    }
}
