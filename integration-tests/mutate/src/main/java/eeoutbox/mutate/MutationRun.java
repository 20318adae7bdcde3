package eeoutbox.mutate;

import eeoutbox.mutate.CoverageIndex.IndexedClass;
import eeoutbox.mutate.MutantResult.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Tries mutants on several threads, and prints and saves each result as it comes. */
final class MutationRun {

    private final Path checkout;
    private final CoverageIndex index;
    private final PitMutants pit;
    private final RunResults results;
    private final Path folder;
    private int done;
    private boolean ended;

    MutationRun(Path checkout, CoverageIndex index, PitMutants pit, RunResults results, Path folder) {
        this.checkout = checkout;
        this.index = index;
        this.pit = pit;
        this.results = results;
        this.folder = folder;
    }

    void run(List<SourceMutant> mutants, Path agent, int threads, long budgetMillis)
            throws IOException, InterruptedException {
        MutateCommand.delete(folder.resolve("jvms"));
        results.save(folder);
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try (WorkerPool pool = new WorkerPool(agent, folder.resolve("jvms"))) {
            MutantTrial trial = new MutantTrial(index, testClass -> pool.lease(launch(testClass)), budgetMillis);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(trial)));
            CompletionService<Boolean> trials = new ExecutorCompletionService<>(executor);
            for (SourceMutant mutant : mutants) {
                var _ = trials.submit(() -> tryOne(trial, mutant, mutants.size()));
            }
            for (int i = 0; i < mutants.size(); i++) {
                trials.take().get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof MutateException known ? known : new IllegalStateException(e);
        } finally {
            executor.shutdownNow();
        }
    }

    private boolean tryOne(MutantTrial trial, SourceMutant mutant, int total) throws IOException {
        MutantResult earlier;
        synchronized (this) {
            earlier = Objects.requireNonNull(results.mutants().get(mutant.key()));
        }
        long start = System.nanoTime();
        MutantResult result = trial.run(mutant, () -> pit.code(mutant), earlier);
        synchronized (this) {
            // Ctrl-C also ends the test JVMs, which must not count as a result.
            if (!ended) {
                results.mutants().put(mutant.key(), result);
                results.save(folder);
                long seconds = (System.nanoTime() - start) / 1_000_000_000;
                System.out.printf("[%d/%d, %d s] %s%n", ++done, total, seconds, result.text());
            }
            return !ended;
        }
    }

    private synchronized void end(MutantTrial trial) {
        ended = true;
        System.out.println();
        trial.check.broken.forEach(test ->
                System.out.println("mutate: not counted, since it fails without a mutant: " + MutantTrial.name(test)));
        System.out.print(results.report(verdict -> !verdict.killed() && verdict != Verdict.PENDING));
        System.out.println("mutate: all results are in " + folder.resolve("report.txt"));
    }

    private TestLaunch launch(IndexedClass testClass) {
        TestLaunch launch = Objects.requireNonNull(index.launches().get(testClass.launch()))
                .withPaths(text -> text.replace(BuildRecording.CHECKOUT, checkout.toString()));
        for (String entry : launch.classPath()) {
            // A module without main sources has no folder of classes.
            if (!entry.endsWith("/classes") && !Files.exists(Path.of(entry))) {
                throw new MutateException("the tests of %s need %s. %s, or record them again"
                        .formatted(testClass.module(), entry, ProductSources.BUILD));
            }
        }
        return launch;
    }
}
