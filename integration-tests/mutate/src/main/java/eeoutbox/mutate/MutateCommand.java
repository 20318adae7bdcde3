package eeoutbox.mutate;

import eeoutbox.mutate.MutantResult.Verdict;
import eeoutbox.mutate.ProductSources.ProductFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The command line of {@code bin/mutate}, whose help is in {@code help.txt}. */
@Command(name = "bin/mutate")
public final class MutateCommand implements Callable<Integer> {

    private final Path checkout = Path.of(System.getProperty("mutate.checkout"));
    private final Path agent = Path.of(System.getProperty("mutate.agent"));

    @Option(names = "--record")
    boolean record;

    @Option(names = "--again")
    boolean again;

    @Option(names = "--list")
    boolean list;

    @Option(names = "--since")
    @Nullable
    String since;

    @Option(names = "--sample")
    @Nullable
    Integer sample;

    @Option(names = "--seed")
    @Nullable
    Long seed;

    @Option(names = "--budget")
    int budget = 90;

    @Option(names = "--threads")
    int threads = 3;

    @Option(names = "--index")
    Path indexFile = checkout.resolve("target/mutate/index");

    @Option(names = "--out")
    Path out = checkout.resolve("target/mutate/last");

    /** The classes, or the command to record. */
    @Parameters
    List<String> words = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MutateCommand())
                .setExpandAtFiles(false)
                .setStopAtPositional(List.of(arguments).contains("--record"))
                .setParameterExceptionHandler((e, any) -> {
                    System.err.println("mutate: " + e.getMessage() + "\nTry 'bin/mutate --help'.");
                    return 2;
                })
                .setExecutionExceptionHandler((e, command, parsed) -> {
                    if (!(e instanceof MutateException || e instanceof IOException)) {
                        throw e;
                    }
                    System.err.println("mutate: " + (e instanceof IOException ? e : e.getMessage()));
                    return 1;
                })
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean selects = since != null || sample != null || seed != null || list;
        require(threads > 0 && budget >= 0, "--threads must be positive, and --budget must not be negative");
        require(sample == null || sample > 0, "--sample must be positive");
        require(!record || !(again || selects || words.isEmpty()), "--record takes a command, and only --index");
        require(!again || (!selects && words.isEmpty()), "--again takes its mutants from the last run");
        require(again || since != null || !words.isEmpty(), "give --since COMMIT, a class name, --again or --record");

        ProductSources sources = new ProductSources(checkout);
        if (record) {
            return new BuildRecording(sources, indexFile).run(words, agent);
        }
        if (!list && !Files.exists(indexFile)) {
            throw new MutateException("there is no index at " + indexFile + ". Run: bin/mutate --record .ci/run");
        }
        CoverageIndex index = list ? new CoverageIndex() : SavedObjects.read(indexFile, CoverageIndex.class);
        PitMutants pit = new PitMutants(
                sources,
                index.launches().values().stream()
                        .flatMap(launch -> launch.classPath().stream())
                        .toList());
        List<SourceMutant> mutants = new ArrayList<>();
        RunResults results = again ? resume(sources, pit, mutants) : select(sources, pit, mutants);
        if (list) {
            results.mutants().values().forEach(result -> System.out.println(result.description()));
        }
        System.out.println("mutate: " + results.title());
        if (!list && !results.mutants().isEmpty()) {
            System.out.println("mutate: the index has " + index.classes().size() + " test classes");
            new MutationRun(checkout, index, pit, results, out.toAbsolutePath())
                    .run(mutants, agent, threads, budget == 0 ? Long.MAX_VALUE : budget * 1000L);
        }
        return 0;
    }

    /** Adds a new sample to {@code chosen}. */
    private RunResults select(ProductSources sources, PitMutants pit, List<SourceMutant> chosen) throws IOException {
        for (String name : words) {
            require(
                    sources.byName.values().stream().anyMatch(file -> name.equals(file.simpleName())),
                    "no published module has a class with the simple name '" + name + "'");
        }
        Map<String, BitSet> changed = since == null ? Map.of() : sources.changedSince(since);
        List<SourceMutant> all = new ArrayList<>();
        for (ProductFile file : sources.byName.values()) {
            BitSet lines = changed.getOrDefault(file.path(), new BitSet());
            if ((words.isEmpty() || words.contains(file.simpleName())) && (since == null || !lines.isEmpty())) {
                all.addAll(pit.in(file, line -> since == null || lines.get(line)));
            }
        }
        int size = Objects.requireNonNullElse(sample, words.isEmpty() ? 30 : all.size());
        long usedSeed = Objects.requireNonNullElse(seed, 1L);
        chosen.addAll(SourceMutant.sample(all, size, usedSeed));
        String title = "%d of the %d mutants%s%s, seed %d"
                .formatted(
                        chosen.size(),
                        all.size(),
                        words.isEmpty() ? "" : " in " + String.join(", ", words),
                        since == null ? "" : " since " + since,
                        usedSeed);
        RunResults results = new RunResults(title, new LinkedHashMap<>());
        chosen.forEach(mutant -> results.mutants().put(mutant.key(), MutantResult.pending(mutant)));
        return results;
    }

    /** Adds the mutants that the last run has not killed to {@code chosen}, those that it has not tried first. */
    private RunResults resume(ProductSources sources, PitMutants pit, List<SourceMutant> chosen) throws IOException {
        RunResults results = RunResults.load(out);
        List<SourceMutant> tried = new ArrayList<>();
        for (String key : List.copyOf(results.mutants().keySet())) {
            MutantResult result = Objects.requireNonNull(results.mutants().get(key));
            if (result.verdict().killed()) {
                continue;
            }
            ProductFile file = sources.byName.get(result.file());
            List<SourceMutant> same = file == null ? new ArrayList<>() : pit.in(file, line -> true);
            same.removeIf(mutant -> !mutant.key().equals(key));
            (result.verdict() == Verdict.PENDING ? chosen : tried).addAll(same);
            if (same.isEmpty()) {
                System.out.println("mutate: dropped, since its line has changed: " + result.description());
                results.mutants().remove(key);
            }
        }
        chosen.addAll(tried);
        return results;
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(new CommandLine(this), message);
        }
    }

    static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
