package eeoutbox.mutate;

import eeoutbox.mutate.CoveredClass.CoveringTest;
import eeoutbox.mutate.ProductSources.ProductFile;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Which tests execute which lines of the product. A line is known by its file, method and text, so the index outlasts
 * changes to other lines.
 *
 * @param lines the bit of each line's {@link #key} in {@link CoveringTest#lines()}, in the order of their arrival
 * @param classes by module and name
 * @param launches by {@link IndexedClass#launch()}, with a placeholder for the checkout
 */
record CoverageIndex(Map<String, Integer> lines, Map<String, IndexedClass> classes, Map<String, TestLaunch> launches)
        implements Serializable {

    /**
     * A test class as it was last recorded.
     *
     * @param knownLines how many lines the index had then; nothing is known about the class and later ones
     */
    record IndexedClass(String module, CoveredClass coverage, int knownLines, long recordedAt) implements Serializable {

        String launch() {
            return module + (coverage.name().endsWith("IT") ? " failsafe" : " surefire");
        }
    }

    record CoveringClass(IndexedClass testClass, List<CoveringTest> tests) {}

    CoverageIndex() {
        this(new HashMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    static String key(ProductFile file, String method, int line) {
        return methodKey(file, method) + file.line(line);
    }

    /** A lambda counts as its enclosing method, since its number changes with other lambdas. */
    private static String methodKey(ProductFile file, String method) {
        return file.name() + " " + method.replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1") + " ";
    }

    int bitOf(String key) {
        lines.putIfAbsent(key, lines.size());
        return lines.getOrDefault(key, -1);
    }

    void put(IndexedClass testClass) {
        classes.put(testClass.module() + " " + testClass.coverage().name(), testClass);
    }

    /** For a line that is newer than a test's recording, its method stands in, and for a newer method its file. */
    List<CoveringClass> covering(ProductFile file, String method, int line) {
        String lineKey = key(file, method, line);
        String methodKey = methodKey(file, method);
        BitSet ofLine = new BitSet();
        BitSet ofMethod = new BitSet();
        BitSet ofFile = new BitSet();
        lines.forEach((key, bit) -> {
            if (key.startsWith(file.name())) {
                ofFile.set(bit);
                ofMethod.set(bit, key.startsWith(methodKey));
                ofLine.set(bit, key.equals(lineKey));
            }
        });
        List<CoveringClass> covering = new ArrayList<>();
        for (IndexedClass testClass : classes.values()) {
            BitSet wanted = Stream.of(ofLine, ofMethod)
                    .filter(bits -> bits.previousSetBit(testClass.knownLines() - 1) >= 0)
                    .findFirst()
                    .orElse(ofFile);
            List<CoveringTest> tests = testClass.coverage().tests().stream()
                    .filter(test -> test.lines().intersects(wanted))
                    .toList();
            if (!tests.isEmpty()) {
                covering.add(new CoveringClass(testClass, tests));
            }
        }
        return covering;
    }
}
