package org.eeoutbox.quarkus.internal;

import io.quarkus.arc.runtime.BeanContainer;
import io.quarkus.runtime.annotations.Recorder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Carries the {@link BuildFacts} from the build to the run. */
@Recorder
public class OutboxRecorder {

    /** For Quarkus. */
    public OutboxRecorder() {}

    /** Tells capture the names of the observed types, and for each whether an observer runs inside {@code fire}. */
    public void observers(BeanContainer beans, Map<String, Boolean> types) {
        types.forEach(beans.beanInstance(QuarkusDiscovery.class).capture::addObserver);
    }

    /** Creates the bean. */
    public Supplier<BuildFacts> facts(List<String> classes, Optional<Set<String>> takenOver, String dataSource) {
        return () -> new BuildFacts(classes, takenOver, dataSource);
    }
}
