package org.eeoutbox.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import junit.framework.TestCase;
import org.eeoutbox.testing.junit.KitLog;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** This module has JUnit 4 and no vintage engine, like a project that has just added the kit. */
class MissingEnginesTest {

    public abstract static class Base {
        @org.junit.Test
        public void inherited() {}
    }

    public static class Annotated extends Base {}

    public static class Extending extends TestCase {
        public void testNothing() {}
    }

    /** As Surefire does, with a request for each class. */
    private static List<String> warningsFor(Class<?>... tests) {
        MissingEngines.REPORTED.clear();
        try (KitLog log = new KitLog()) {
            Launcher launcher = LauncherFactory.create();
            for (Class<?> test : tests) {
                launcher.discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(test.getName()))
                        .build());
            }
            return log.lines("OUTBOX-603");
        }
    }

    @Test
    void warnsOnceOfJUnit4Tests() {
        assertThat(warningsFor(Annotated.class, Extending.class))
                .singleElement()
                .asString()
                .contains(Annotated.class.getName(), "junit-vintage-engine");
        assertThat(warningsFor(Extending.class)).hasSize(1);
    }

    @Test
    void isSilentIfJUnit4IsOnlyOnTheClassPath() {
        assertThat(warningsFor(MissingEnginesTest.class)).isEmpty();
    }
}
