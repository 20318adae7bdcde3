package org.eeoutbox.quarkus.internal;

import io.quarkus.runtime.annotations.Recorder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Carries the {@link BuildFacts} from the build to the run. */
@Recorder
public class OutboxRecorder {

    /** For Quarkus. */
    public OutboxRecorder() {}

    /** Creates the bean. */
    public Supplier<BuildFacts> facts(List<String> classes, Optional<Set<String>> takenOver, String dataSource) {
        return () -> new BuildFacts(classes, takenOver, dataSource);
    }
}
