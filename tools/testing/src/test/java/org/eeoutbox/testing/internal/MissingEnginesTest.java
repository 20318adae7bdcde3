package org.eeoutbox.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import junit.framework.TestCase;
import org.eeoutbox.testing.junit.KitLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;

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

    @RunWith(Suite.class)
    static class Migrated {
        @Test
        void runsOnJupiter() {}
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
    void set5FailsTheBuild() {
        System.setProperty("outbox.defaults", "5");

        assertThatThrownBy(() -> warningsFor(Annotated.class))
                .hasMessageContainingAll(Annotated.class.getName(), "junit-vintage-engine");
    }

    @Test
    void set5AcceptsClassesOfWhichNoTestIsSkipped() {
        System.setProperty("outbox.defaults", "5");

        assertThat(warningsFor(Base.class, Migrated.class)).isEmpty();
    }

    @Test
    void anInvalidSetDoesNotFailOtherTests() {
        System.setProperty("outbox.defaults", "@filtered@");

        assertThat(warningsFor(Annotated.class)).hasSize(1);
    }

    @AfterEach
    void clearTheSet() {
        System.clearProperty("outbox.defaults");
    }

    @Test
    void isSilentIfJUnit4IsOnlyOnTheClassPath() {
        assertThat(warningsFor(MissingEnginesTest.class)).isEmpty();
    }
}
