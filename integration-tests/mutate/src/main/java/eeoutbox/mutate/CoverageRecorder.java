package eeoutbox.mutate;

import eeoutbox.mutate.CoveredClass.CoveringTest;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Assigns the executed lines to the tests. JUnit loads it as a service; it does nothing outside a recorded build. */
public final class CoverageRecorder implements TestExecutionListener {

    /** The outermost test plan, since some tests run JUnit themselves. */
    private static final AtomicReference<@Nullable TestPlan> RECORDED = new AtomicReference<>();

    private final List<CoveringTest> tests = new ArrayList<>();
    private final BitSet setupLines = new BitSet();
    private @Nullable JvmCoverage jvm;
    private @Nullable TestIdentifier testClass;
    private @Nullable TestIdentifier test;
    private long classStart;
    private long testStart;
    private long millisInTests;
    private boolean passed;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        JvmCoverage current = JvmCoverage.current;
        if (current != null && RECORDED.compareAndSet(null, plan)) {
            jvm = current;
            current.write(launch(current));
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        RECORDED.compareAndSet(plan, null);
        jvm = null;
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        if (jvm == null || test != null) {
            return;
        }
        setupLines.or(jvm.takeHits());
        ClassSource source = classOf(node);
        if (testClass == null && source != null) {
            testClass = node;
            classStart = now();
        }
        if (testClass != null && (source == null || source.getJavaClass().isAnnotationPresent(TestMethodOrder.class))) {
            test = node;
            testStart = now();
            passed = true;
        }
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult result) {
        if (jvm == null) {
            return;
        }
        passed &= result.getStatus() != TestExecutionResult.Status.FAILED;
        if (Objects.equals(node, test)) {
            long millis = now() - testStart;
            BitSet lines = jvm.takeHits();
            millisInTests += millis;
            if (passed) {
                tests.add(new CoveringTest(node.getUniqueId(), millis, lines));
            }
            test = null;
        }
        ClassSource source = classOf(node);
        if (source != null && Objects.equals(node, testClass)) {
            setupLines.or(jvm.takeHits());
            tests.forEach(each -> each.lines().or(setupLines));
            jvm.write(new CoveredClass(source.getClassName(), now() - classStart - millisInTests, List.copyOf(tests)));
            tests.clear();
            setupLines.clear();
            millisInTests = 0;
            testClass = null;
        }
    }

    private static @Nullable ClassSource classOf(TestIdentifier node) {
        return node.getSource().orElse(null) instanceof ClassSource source ? source : null;
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    private static TestLaunch launch(JvmCoverage jvm) {
        List<String> options =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        options.removeIf(option -> option.matches("-javaagent:.*(mutate\\.jar|jacoco).*"));
        for (String name : System.getProperties().stringPropertyNames()) {
            if (!jvm.initialProperties.containsKey(name) && !name.matches("(surefire|sun|jdk|user)\\..*")) {
                options.add("-D" + name + "=" + System.getProperty(name));
            }
        }
        // Surefire sets this property to the tests' class path, which lacks the launcher.
        List<String> classPath =
                new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator, 0)));
        String launcher = Launcher.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
        classPath.add(Path.of(URI.create(launcher)).toString());
        return new TestLaunch(System.getProperty("user.dir"), options, classPath);
    }
}
