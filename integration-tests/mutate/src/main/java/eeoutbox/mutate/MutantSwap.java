package eeoutbox.mutate;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Puts a mutant into the running JVM and takes it out again, so that no file is changed and the JVM stays warm. A class
 * of the same name with other bytes, such as that of an earlier release, is left alone.
 */
final class MutantSwap implements ClassFileTransformer {

    private static @Nullable MutantSwap installed;

    private final Instrumentation instrumentation;
    private final Map<ClassLoader, Map<String, Integer>> loadedHashes =
            Collections.synchronizedMap(new WeakHashMap<>());
    private volatile @Nullable MutantCode active;

    private MutantSwap(Instrumentation instrumentation) {
        this.instrumentation = instrumentation;
    }

    static void install(Instrumentation instrumentation) {
        MutantSwap swap = new MutantSwap(instrumentation);
        installed = swap;
        instrumentation.addTransformer(swap);
    }

    static MutantSwap installed() {
        return Objects.requireNonNull(installed, "The JVM runs without the agent");
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> old,
            ProtectionDomain domain,
            byte[] bytes) {
        if (old != null || name == null || !name.startsWith("org/eeoutbox/") || !LineProbes.visibleFrom(loader)) {
            return null;
        }
        hashesOf(loader).put(name, Arrays.hashCode(bytes));
        MutantCode mutant = active;
        return mutant != null && Arrays.equals(bytes, mutant.original()) ? mutant.mutated() : null;
    }

    void insert(MutantCode mutant) throws IOException, ClassNotFoundException, UnmodifiableClassException {
        String file = mutant.className() + ".class";
        try (InputStream in = ClassLoader.getSystemResourceAsStream(file)) {
            if (in != null && !Arrays.equals(in.readAllBytes(), mutant.original())) {
                throw new IOException(ClassLoader.getSystemResource(file) + " is out of date. " + ProductSources.BUILD);
            }
        }
        byte[] probed = LineProbes.instrument(mutant.mutated(), line -> line.number() == mutant.line() ? 0 : -1);
        LineProbes.HITS[0] = false;
        active = new MutantCode(mutant.className(), mutant.line(), mutant.original(), probed);
        redefine(mutant, probed);
    }

    /** Returns whether the mutated line was executed. */
    boolean remove(MutantCode mutant) throws ClassNotFoundException, UnmodifiableClassException {
        active = null;
        redefine(mutant, mutant.original());
        return LineProbes.HITS[0];
    }

    private void redefine(MutantCode mutant, byte[] bytes) throws ClassNotFoundException, UnmodifiableClassException {
        String name = mutant.className().replace('/', '.');
        Integer hash = Arrays.hashCode(mutant.original());
        for (Class<?> type : instrumentation.getAllLoadedClasses()) {
            if (type.getName().equals(name)
                    && hash.equals(hashesOf(type.getClassLoader()).get(mutant.className()))) {
                instrumentation.redefineClasses(new ClassDefinition(type, bytes));
            }
        }
    }

    private Map<String, Integer> hashesOf(@Nullable ClassLoader loader) {
        return loadedHashes.computeIfAbsent(loader, any -> Collections.synchronizedMap(new HashMap<>()));
    }
}
