package org.eeoutbox.testing.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Reports tests that no engine runs. Since the kit brings Jupiter, Surefire 3.5 and earlier switch to the JUnit Platform, and
 * silently skip the tests of other frameworks. The kit cannot bring the vintage engine: that fails the whole build beside
 * JUnit 6, and beside a junit:junit older than 4.12.
 */
public final class MissingEngines {

    /** The markers are the superclass or the annotations by which the framework knows a test. */
    private record Framework(String name, List<String> markers, String engine, String dependency) {}

    private static final List<Framework> FRAMEWORKS = List.of(
            new Framework(
                    "JUnit 4",
                    List.of("junit.framework.TestCase", "org.junit.Test", "org.junit.runner.RunWith"),
                    "org.junit.vintage.engine.VintageTestEngine",
                    "org.junit.vintage:junit-vintage-engine, in the version of junit-jupiter,"),
            new Framework(
                    "TestNG",
                    List.of("org.testng.annotations.Test"),
                    "org.junit.support.testng.engine.TestNGTestEngine",
                    "org.junit.support:testng-engine, with an import of junit-bom,"));

    private static volatile boolean checked;

    private MissingEngines() {}

    /** Gradle's console shows only the name of an exception's class. */
    private static final class TestsAreSkippedAddTheirEngine extends JUnitException {
        private static final long serialVersionUID = 1;

        TestsAreSkippedAddTheirEngine(String message) {
            super(message);
        }
    }

    /** Examines the classes beside a test if the launcher is too old to load the {@link Listener}, as that of Surefire 2.22 is. */
    public static void checkBeside(Class<?> test) {
        CodeSource source = test.getProtectionDomain().getCodeSource();
        if (!checked && source != null) {
            check(() -> ReflectionSupport.findAllClassesInClasspathRoot(
                            URI.create(source.getLocation().toString()),
                            type -> true,
                            name -> name.matches(".*(\\.Test[^.$]*|Tests?|TestCase)"))
                    .stream()
                    .map(DiscoverySelectors::selectClass));
        }
    }

    /** Apart from the check, since an old launcher lacks its interface. */
    public static final class Listener implements LauncherDiscoveryListener {
        @Override
        public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
            check(() -> request.getSelectorsByType(ClassSelector.class).stream());
        }
    }

    private static void check(Supplier<Stream<ClassSelector>> tests) {
        for (Framework framework : FRAMEWORKS) {
            if (isPresent(framework.markers().get(0)) && !isPresent(framework.engine())) {
                tests.get()
                        .filter(selector -> isTestOf(framework, selector))
                        .findFirst()
                        .ifPresent(selector -> report(framework, selector.getClassName()));
            }
        }
        checked = true;
    }

    private static void report(Framework framework, String test) {
        throw new TestsAreSkippedAddTheirEngine("The " + framework.name() + " tests, such as " + test
                + ", do not run: outbox-testing brings the JUnit Platform, which has no engine for them. Add "
                + framework.dependency()
                + " as a test dependency. If another task runs them, exclude them from this one.");
    }

    private static boolean isPresent(String className) {
        return Thread.currentThread().getContextClassLoader().getResource(className.replace('.', '/') + ".class")
                != null;
    }

    private static boolean isTestOf(Framework framework, ClassSelector selector) {
        try {
            Class<?> test = selector.getJavaClass();
            if (Modifier.isAbstract(test.getModifiers())) {
                return false;
            }
            List<AnnotatedElement> elements = new ArrayList<>(List.of(test.getMethods()));
            List<String> names = new ArrayList<>();
            // A class that has moved to Jupiter may have kept its runner or its superclass.
            if (AnnotationSupport.findAnnotatedMethods(test, Testable.class, HierarchyTraversalMode.TOP_DOWN)
                    .isEmpty()) {
                elements.add(test);
                EventClasses.hierarchy(test).forEach(type -> names.add(type.getName()));
            }
            for (AnnotatedElement element : elements) {
                for (Annotation annotation : element.getAnnotations()) {
                    names.add(annotation.annotationType().getName());
                }
            }
            return names.stream().anyMatch(framework.markers()::contains);
        } catch (JUnitException | LinkageError e) {
            // A class that cannot be loaded is for the engines to report.
            return false;
        }
    }
}
