package eeoutbox.mutate;

import eeoutbox.mutate.CoverageIndex.CoveringClass;
import eeoutbox.mutate.CoverageIndex.IndexedClass;
import eeoutbox.mutate.CoveredClass.CoveringTest;
import eeoutbox.mutate.ProductSources.ProductFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Tests of one class that run together, and so share its setup.
 *
 * @param rank the expected cost of a kill; batches with a lower one run first
 */
record TestBatch(IndexedClass testClass, List<CoveringTest> tests, double rank) {

    private static final long MIN_MILLIS = 2000;

    /** Cheap tests and those near the file come first, and the classes take turns. */
    static List<TestBatch> inOrder(List<CoveringClass> covering, ProductFile file) {
        List<TestBatch> batches = new ArrayList<>();
        for (CoveringClass each : covering) {
            long setup = each.testClass().coverage().setupMillis();
            List<CoveringTest> tests = each.tests().stream()
                    .sorted(Comparator.comparingLong(CoveringTest::millis))
                    .toList();
            long spent = 0;
            for (int from = 0, to = 0; from < tests.size(); from = to) {
                long millis = 0;
                do {
                    millis += tests.get(to++).millis();
                } while (to < tests.size() && millis + tests.get(to).millis() <= Math.max(MIN_MILLIS, 2 * setup));
                spent += setup + millis;
                double rank = distance(each.testClass(), file) * (500 + spent) / Math.sqrt(to - from);
                batches.add(new TestBatch(each.testClass(), tests.subList(from, to), rank));
            }
        }
        batches.sort(Comparator.comparingDouble(TestBatch::rank));
        return batches;
    }

    private static int distance(IndexedClass testClass, ProductFile file) {
        if (testClass.coverage().simpleName().contains(file.simpleName())) {
            return 1;
        }
        String folder = file.name().substring(0, file.name().lastIndexOf('/') + 1);
        if (testClass.coverage().name().replace('.', '/').startsWith(folder)) {
            return 4;
        }
        return testClass.module().equals(file.module()) ? 10 : 16;
    }

    /** The recorded time. */
    long millis() {
        return testClass.coverage().setupMillis()
                + tests.stream().mapToLong(CoveringTest::millis).sum();
    }

    List<String> ids() {
        return tests.stream().map(CoveringTest::id).toList();
    }
}
