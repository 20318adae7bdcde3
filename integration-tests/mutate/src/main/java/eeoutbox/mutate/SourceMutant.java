package eeoutbox.mutate;

import eeoutbox.mutate.ProductSources.ProductFile;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.pitest.mutationtest.engine.MutationDetails;

/** A mutant. Its key has no line number, and so stays the same when other lines change. */
record SourceMutant(String key, ProductFile file, MutationDetails details) {

    int line() {
        return details.getLineNumber();
    }

    /** Ranks by a hash of the seed and the key, so that a change of the code changes little of the sample. */
    static List<SourceMutant> sample(List<SourceMutant> mutants, int size, long seed) {
        return mutants.stream()
                .map(mutant -> Map.entry(
                        UUID.nameUUIDFromBytes((seed + " " + mutant.key).getBytes(StandardCharsets.UTF_8)), mutant))
                .sorted(Comparator.comparing(Map.Entry::getKey))
                .limit(size)
                .map(Map.Entry::getValue)
                .toList();
    }
}
