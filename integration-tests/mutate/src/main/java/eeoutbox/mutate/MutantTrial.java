package eeoutbox.mutate;

import eeoutbox.mutate.CoverageIndex.CoveringClass;
import eeoutbox.mutate.CoverageIndex.IndexedClass;
import eeoutbox.mutate.MutantResult.Verdict;
import eeoutbox.mutate.TestReply.Ending;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives a mutant to the tests that cover it, until one kills it or the budget is spent. Thread-safe. */
final class MutantTrial {

    final KillCheck check = new KillCheck();

    private final CoverageIndex index;
    private final Function<IndexedClass, JvmLease> jvms;
    private final long budgetMillis;

    /** The budget counts recorded times, so that the machine's load does not decide which tests run. */
    MutantTrial(CoverageIndex index, Function<IndexedClass, JvmLease> jvms, long budgetMillis) {
        this.index = index;
        this.jvms = jvms;
        this.budgetMillis = budgetMillis;
    }

    MutantResult run(SourceMutant mutant, Supplier<MutantCode> code, MutantResult earlier) {
        List<TestBatch> batches = plan(mutant, earlier);
        Set<String> passed = new HashSet<>(earlier.passed());
        List<TestBatch> skipped = new ArrayList<>();
        boolean reached = earlier.verdict() == Verdict.SURVIVED || earlier.verdict() == Verdict.UNFINISHED;
        long spent = 0;
        for (TestBatch batch : batches) {
            if (spent > 0 && spent + batch.millis() > budgetMillis) {
                skipped.add(batch);
                continue;
            }
            TestReply reply = run(batch, code.get(), false);
            spent += batch.millis() + 1;
            if (!reply.passed()) {
                return killed(mutant, batch, reply);
            }
            reached |= reply.reached();
            batch.ids().stream()
                    .filter(id -> !check.broken.contains(id))
                    .forEach(id -> passed.add(version(batch.testClass(), id)));
        }
        if (!reached && !batches.isEmpty()) {
            // The line may run only once in a JVM, for example to fill a cache.
            TestReply reply = run(batches.get(0), code.get(), true);
            if (!reply.passed()) {
                return killed(mutant, batches.get(0), reply);
            }
            reached = reply.reached();
        }
        String detail = "tests passed: "
                + passed.stream().map(id -> id.split("@", -1)[0]).distinct().count();
        if (!skipped.isEmpty()) {
            detail += "; over the budget: %d (%d s)"
                    .formatted(
                            skipped.stream()
                                    .mapToInt(batch -> batch.tests().size())
                                    .sum(),
                            skipped.stream().mapToLong(TestBatch::millis).sum() / 1000);
            return result(mutant, Verdict.UNFINISHED, detail, passed);
        }
        return reached
                ? result(mutant, Verdict.SURVIVED, detail, passed)
                : result(mutant, Verdict.UNCOVERED, "no test executed the line", passed);
    }

    /** Leaves out what the mutant has survived, and starts with the classes that have been recorded since. */
    private List<TestBatch> plan(SourceMutant mutant, MutantResult earlier) {
        List<CoveringClass> untried = new ArrayList<>();
        for (CoveringClass each : index.covering(mutant.file(), mutant.details().getMethod(), mutant.line())) {
            untried.add(new CoveringClass(
                    each.testClass(),
                    each.tests().stream()
                            .filter(test -> !earlier.passed().contains(version(each.testClass(), test.id())))
                            .toList()));
        }
        return TestBatch.inOrder(untried, mutant.file()).stream()
                .sorted(Comparator.comparing(batch -> batch.testClass().recordedAt() < earlier.triedAt()))
                .toList();
    }

    private TestReply run(TestBatch batch, MutantCode code, boolean newJvm) {
        long limitMillis = 5000 + 3 * batch.millis();
        try (JvmLease jvm = jvms.apply(batch.testClass())) {
            if (newJvm) {
                jvm.restart();
            }
            return check.run(jvm, batch.ids(), code, limitMillis);
        }
    }

    private static MutantResult killed(SourceMutant mutant, TestBatch batch, TestReply reply) {
        boolean timeout = reply.ending() == Ending.HUNG || reply.ending() == Ending.WAIT_EXPIRED;
        String test = reply.test() == null ? batch.testClass().coverage().simpleName() : name(reply.test());
        String detail = "by " + test + " (" + reply.cause() + ")";
        return result(mutant, timeout ? Verdict.TIMEOUT : Verdict.KILLED, detail, Set.of());
    }

    private static String version(IndexedClass testClass, String id) {
        return id + "@" + testClass.recordedAt();
    }

    /** Shortens JUnit's id to {@code Class#method}. */
    static String name(String id) {
        return id.replaceFirst(".*?\\[class:[^\\]]*\\.", "")
                .replaceAll("\\]/\\[[a-z-]+:", "#")
                .replaceFirst("[(\\]].*", "");
    }

    private static MutantResult result(SourceMutant mutant, Verdict verdict, String detail, Set<String> passed) {
        MutantResult blank = MutantResult.pending(mutant);
        return new MutantResult(blank.file(), blank.description(), verdict, detail, passed, System.currentTimeMillis());
    }
}
