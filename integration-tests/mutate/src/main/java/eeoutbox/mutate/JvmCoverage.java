package eeoutbox.mutate;

import eeoutbox.mutate.LineProbes.ProbedLine;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Instruments the product's classes in one JVM of a recorded build, and writes that JVM's file: its {@link TestLaunch},
 * each {@link ProbedLine} in the order of the probes' indexes, and each {@link CoveredClass} once it has finished.
 */
final class JvmCoverage implements ClassFileTransformer {

    /** The file in the recording's folder that lists the product's top-level classes. */
    static final String PRODUCT = "product";

    static @Nullable JvmCoverage current;

    /** Those of the JVM and its command line, before Surefire has added its own. */
    final Properties initialProperties = (Properties) System.getProperties().clone();

    private final Map<ProbedLine, Integer> probes = new HashMap<>();
    private final Set<String> product;
    private final ObjectOutputStream out;

    private JvmCoverage(Path folder) throws IOException {
        product = Set.copyOf(Files.readAllLines(folder.resolve(PRODUCT)));
        Path file = folder.resolve(
                System.currentTimeMillis() + "-" + ProcessHandle.current().pid() + ".jvm");
        out = new ObjectOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
    }

    static void install(Path folder, Instrumentation instrumentation) throws IOException {
        JvmCoverage coverage = new JvmCoverage(folder);
        current = coverage;
        instrumentation.addTransformer(coverage);
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader, @Nullable String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        if (name == null || !name.startsWith("org/eeoutbox/")) {
            return null;
        }
        // Not the proxies of Weld and Hibernate, which have no source.
        boolean ours = product.contains(name.split("\\$", -1)[0]) && !name.matches(".*\\$(\\$|Proxy|Hibernate).*");
        return ours && LineProbes.visibleFrom(loader) ? LineProbes.instrument(bytes, this::probe) : null;
    }

    private synchronized int probe(ProbedLine line) {
        Integer probe = probes.get(line);
        if (probe == null) {
            probe = probes.size();
            probes.put(line, probe);
            write(line);
        }
        return probe;
    }

    /** The probes that were passed since the last call. */
    synchronized BitSet takeHits() {
        BitSet hits = new BitSet();
        for (int probe = 0; probe < probes.size(); probe++) {
            if (LineProbes.HITS[probe]) {
                LineProbes.HITS[probe] = false;
                hits.set(probe);
            }
        }
        return hits;
    }

    synchronized void write(Object entry) {
        try {
            out.writeObject(entry);
            if (!(entry instanceof ProbedLine)) {
                out.reset();
                out.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
