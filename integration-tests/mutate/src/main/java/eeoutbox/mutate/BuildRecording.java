package eeoutbox.mutate;

import eeoutbox.mutate.CoverageIndex.IndexedClass;
import eeoutbox.mutate.CoveredClass.CoveringTest;
import eeoutbox.mutate.LineProbes.ProbedLine;
import eeoutbox.mutate.ProductSources.ProductFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs a build with the agent in its test JVMs, and puts the test classes that it ran into the index. */
final class BuildRecording {

    /** Stands for the checkout in the index, so that another checkout can use it. */
    static final String CHECKOUT = "@checkout@";

    private record JvmClass(String module, TestLaunch launch, CoveredClass coverage) {}

    private final ProductSources sources;
    private final Path indexFile;
    private final Path folder;
    private final Map<String, String> modulesByJar = new HashMap<>();
    private boolean merged;

    BuildRecording(ProductSources sources, Path indexFile) throws IOException {
        this.sources = sources;
        this.indexFile = indexFile;
        folder = Files.createTempDirectory("mutate");
    }

    /** Returns the command's exit code. What it has tested is kept even if it fails or is interrupted. */
    int run(List<String> command, Path agent) throws IOException, InterruptedException {
        Files.write(
                folder.resolve(JvmCoverage.PRODUCT),
                sources.byName.values().stream().map(ProductFile::className).toList());
        // Unlike argLine, these options add to what a pom sets. MAVEN_OPTS also reaches the Maven of a script.
        String option = "-javaagent:" + agent + "=" + folder;
        if (option.matches(".*\\s.*")) {
            throw new MutateException("MAVEN_OPTS cannot hold a path with a space; move the checkout: " + option);
        }
        ProcessBuilder build = new ProcessBuilder(command).inheritIO();
        build.environment()
                .merge(
                        "MAVEN_OPTS",
                        " -Dmaven.surefire.debug=" + option + " -Dmaven.failsafe.debug=" + option,
                        String::concat);
        Process process = build.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            process.destroy();
            merge();
        }));
        int exitCode = process.waitFor();
        return merge() == 0 && exitCode == 0 ? 1 : exitCode;
    }

    private synchronized int merge() {
        if (merged) {
            return 0;
        }
        merged = true;
        try (Stream<Path> files = Files.list(folder)) {
            CoverageIndex index =
                    Files.exists(indexFile) ? SavedObjects.read(indexFile, CoverageIndex.class) : new CoverageIndex();
            List<Path> jvms = files.sorted().toList();
            List<JvmClass> recorded = new ArrayList<>();
            for (Path file : jvms) {
                if (!file.endsWith(JvmCoverage.PRODUCT)) {
                    read(file, index, recorded);
                }
            }
            findJars();
            long now = System.currentTimeMillis();
            for (JvmClass each : recorded) {
                IndexedClass testClass = new IndexedClass(
                        each.module(), each.coverage(), index.lines().size(), now);
                index.put(testClass);
                index.launches().put(testClass.launch(), each.launch().withPaths(this::portable));
            }
            if (recorded.isEmpty()) {
                System.err.println("mutate: the command ran no test that can see a mutant, so nothing was recorded");
            } else {
                SavedObjects.write(indexFile, index);
                System.out.printf(
                        "mutate: recorded %d test classes; %s now has %d%n",
                        recorded.size(), indexFile, index.classes().size());
            }
            MutateCommand.delete(folder);
            return recorded.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(Path file, CoverageIndex index, List<JvmClass> recorded) {
        List<Integer> bits = new ArrayList<>();
        TestLaunch launch = null;
        try (ObjectInputStream in = new ObjectInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            while (true) {
                Object entry = in.readObject();
                if (entry instanceof ProbedLine line) {
                    ProductFile source = sources.byName.get(line.file());
                    bits.add(
                            index.bitOf(source == null ? "" : CoverageIndex.key(source, line.method(), line.number())));
                } else if (entry instanceof TestLaunch first && launch == null) {
                    launch = first; // Later ones include the system properties that tests have set.
                } else if (entry instanceof CoveredClass testClass && launch != null) {
                    String module = sources.checkout
                            .relativize(Path.of(launch.directory()))
                            .toString();
                    if (canSeeMutants(module, testClass)) {
                        recorded.add(new JvmClass(module, launch, translated(testClass, bits)));
                    }
                }
            }
        } catch (IOException | ClassNotFoundException endOfFile) {
            // The file has no end marker, since its JVM may have been killed.
        }
    }

    /** Not the tests of a project that a test has built, nor those whose product code runs in a server. */
    private static boolean canSeeMutants(String module, CoveredClass testClass) {
        return !module.matches("\\.\\..*|(.*/)?target/.*")
                && !(module.startsWith("integration-tests/servers/")
                        && testClass.name().endsWith("IT"));
    }

    private static CoveredClass translated(CoveredClass testClass, List<Integer> bits) {
        List<CoveringTest> tests = new ArrayList<>();
        for (CoveringTest test : testClass.tests()) {
            BitSet lines = new BitSet();
            test.lines().stream().forEach(probe -> lines.set(bits.get(probe)));
            tests.add(new CoveringTest(test.id(), test.millis(), lines));
        }
        return new CoveredClass(testClass.name(), testClass.setupMillis(), tests);
    }

    private void findJars() {
        for (String pom : sources.git("ls-files", "*/pom.xml")) {
            String module = pom.replace("/pom.xml", "");
            String[] files =
                    sources.checkout.resolve(module + "/target").toFile().list();
            for (String file : files == null ? new String[0] : files) {
                modulesByJar.put(file, module);
            }
        }
    }

    /** A build of some modules takes the others from the local repository; mutants need the checkout's own jars. */
    private String portable(String text) {
        String jar = text.substring(text.lastIndexOf('/') + 1);
        if (text.matches("/.*/org/eeoutbox/.*\\.jar") && modulesByJar.containsKey(jar)) {
            return CHECKOUT + "/" + modulesByJar.get(jar) + "/target/" + jar;
        }
        return text.equals(sources.checkout.toString())
                ? CHECKOUT
                : text.replace(sources.checkout + "/", CHECKOUT + "/");
    }
}
