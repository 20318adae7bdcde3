package eeoutbox.mutate;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The agent of a test JVM. It records coverage into the folder that is its argument, or else swaps mutants in. */
public final class MutateAgent {

    private MutateAgent() {}

    public static void premain(@Nullable String folder, Instrumentation instrumentation) throws IOException {
        if (folder == null) {
            MutantSwap.install(instrumentation);
            instrumentation.addTransformer(new AwaitilityInterrupts());
        } else {
            JvmCoverage.install(Path.of(folder), instrumentation);
        }
    }
}
