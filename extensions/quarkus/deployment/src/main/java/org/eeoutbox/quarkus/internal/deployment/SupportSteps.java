package org.eeoutbox.quarkus.internal.deployment;

import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.IndexDependencyBuildItem;
import io.quarkus.deployment.pkg.NativeConfig;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.quarkus.maven.dependency.ResolvedDependency;
import java.util.Map;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.quarkus.internal.Unsupported;

/** Fails the build of an application that has what this host does not support. */
public class SupportSteps {

    /** By artifact id. */
    private static final Map<String, String> MODULES = Map.of(
            "outbox-jms", "JMS",
            "outbox-ra-relay", "the CDC resource adapter",
            "outbox-smallrye", "the servers' copy of Reactive Messaging",
            "outbox-starter", "the servers' starters",
            "outbox-starter-ear", "the servers' starters",
            "outbox-starter-local", "the servers' starters");

    /** For Quarkus. */
    public SupportSteps() {}

    /** Before the application is indexed, so that no other error hides these. */
    @BuildStep
    @Produce(IndexDependencyBuildItem.class)
    void check(NativeConfig nativeImage, Capabilities capabilities, CurateOutcomeBuildItem application) {
        if (nativeImage.enabled()) {
            throw Unsupported.feature("native images", "Build for the JVM.");
        }
        if (capabilities.isPresent(Capability.HIBERNATE_REACTIVE)) {
            throw Unsupported.feature("Hibernate Reactive", "Use Hibernate ORM, whose transactions are JTA's.");
        }
        if (ConsoleSteps.hasConsole(application) && capabilities.isMissing(Capability.SERVLET)) {
            throw new OutboxConfigurationException(
                    "The outbox's console is a servlet. Add the dependency io.quarkus:quarkus-undertow.");
        }
        for (ResolvedDependency each : application.getApplicationModel().getRuntimeDependencies()) {
            String feature = MODULES.get(each.getArtifactId());
            if (feature != null && each.getGroupId().equals("org.eeoutbox")) {
                throw Unsupported.feature(feature, "Remove the dependency org.eeoutbox:" + each.getArtifactId() + ".");
            }
        }
    }
}
