package org.eeoutbox.testing.internal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.net.URL;
import junit.framework.TestCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;

/** The tests see JUnit 4 and no vintage engine, like a project that has just added the kit. */
class MissingEnginesTest {

    public abstract static class Base {
        @org.junit.Test
        public void inherited() {}
    }

    public static class Annotated extends Base {}

    @SuppressWarnings("JdkObsolete") // The kit must recognise JUnit 3 too.
    public static class Extending extends TestCase {
        public void testNothing() {}
    }

    @RunWith(Suite.class)
    static class Migrated {
        @Test
        void runsOnJupiter() {}
    }

    /** As Surefire does, with a request for each class. */
    private static void discover(Class<?>... tests) {
        Launcher launcher = LauncherFactory.create();
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(new WithoutVintageEngine(original));
        try {
            for (Class<?> test : tests) {
                launcher.discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(test.getName()))
                        .build());
            }
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    /** Surefire adds that engine beside JUnit 4 since version 3.6. Gradle and older versions do not. */
    private static final class WithoutVintageEngine extends ClassLoader {
        WithoutVintageEngine(ClassLoader parent) {
            super(parent);
        }

        @Override
        public URL getResource(String name) {
            return name.startsWith("org/junit/vintage/") ? null : super.getResource(name);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Annotated.class, Extending.class})
    void aJUnit4TestFailsTheBuild(Class<?> test) {
        assertThatThrownBy(() -> discover(test)).hasMessageContainingAll(test.getName(), "junit-vintage-engine");
    }

    @Test
    void acceptsClassesOfWhichNoTestIsSkipped() {
        assertThatCode(() -> discover(Base.class, Migrated.class)).doesNotThrowAnyException();
    }

    @Test
    void acceptsJUnit4OnTheClassPath() {
        assertThatCode(() -> discover(MissingEnginesTest.class)).doesNotThrowAnyException();
    }
}
