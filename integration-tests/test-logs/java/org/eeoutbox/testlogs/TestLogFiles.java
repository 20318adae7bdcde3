package org.eeoutbox.testlogs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Sends what each top-level test class prints to a file, and reports a failure on the console with its cause and that file.
 * Surefire's own redirection names no file, and overwrites the log of a nested class that two test classes inherit.
 *
 * <p>It acts only on the configuration parameters that the parent pom sets. An IDE does not set those, and neither
 * does a test that starts a launcher of its own. That pom compiles this class for every module with tests, so that no
 * module has to be installed first. Test classes must not run in parallel in one JVM.
 */
@NullMarked
public final class TestLogFiles implements TestExecutionListener {

    /** One for the JVM, since a log handler keeps the stream that it has found first. */
    private static @Nullable Redirection redirection;

    private @Nullable TestPlan plan;
    private @Nullable Path directory;
    private @Nullable Path log;
    private boolean surefirePrintsCauses;

    /** For the service loader. */
    public TestLogFiles() {}

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
        log = null;
        var parameters = started.getConfigurationParameters();
        boolean enabled = parameters.getBoolean("test.logs.enabled").orElse(false);
        directory = enabled ? parameters.get("test.logs.directory", Path::of).orElse(null) : null;
        surefirePrintsCauses = !parameters.getBoolean("test.totals.only").orElse(false);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (directory != null && isTopLevel(test) && test.getSource().orElse(null) instanceof ClassSource source) {
            log = directory.resolve(source.getClassName() + ".log").toAbsolutePath();
            redirection().switchTo(log);
        } else if (log != null) {
            System.out.println("=== " + name(test));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() != TestExecutionResult.Status.FAILED) {
            return;
        }
        StringWriter cause = new StringWriter();
        result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(cause)));
        String heading = "FAILED: " + name(test) + System.lineSeparator();
        String report = surefirePrintsCauses ? heading : heading + cause;
        if (log != null) {
            System.out.print(heading + cause);
            redirection().console.println(report + "Its log: " + log);
        } else if (!surefirePrintsCauses) {
            System.out.print(report);
        }
    }

    /** Its parent is the engine. */
    private boolean isTopLevel(TestIdentifier test) {
        return plan != null
                && plan.getParent(test).filter(plan.getRoots()::contains).isPresent();
    }

    private static String name(TestIdentifier test) {
        String owner =
                test.getSource().orElse(null) instanceof MethodSource method ? method.getClassName() + "." : "";
        return owner + test.getLegacyReportingName();
    }

    private static synchronized Redirection redirection() {
        if (redirection == null) {
            redirection = new Redirection(System.out);
            PrintStream stream = new PrintStream(redirection, true, UTF_8);
            System.setOut(stream);
            System.setErr(stream);
            renewConsoleHandlers();
        }
        return redirection;
    }

    /** If something has logged while the tests were discovered, the root logger's handler has the earlier stream. */
    private static void renewConsoleHandlers() {
        Logger root = Logger.getLogger("");
        for (Handler handler : root.getHandlers()) {
            if (handler instanceof ConsoleHandler) {
                root.removeHandler(handler);
                root.addHandler(new ConsoleHandler());
            }
        }
    }

    /** A file stays open until the next class starts, so that it also gets the last lines of background threads. */
    private static final class Redirection extends OutputStream {
        private final PrintStream console;
        private OutputStream file = OutputStream.nullOutputStream();

        Redirection(PrintStream console) {
            this.console = console;
        }

        synchronized void switchTo(Path path) {
            try {
                Files.createDirectories(requireNonNull(path.getParent()));
                OutputStream previous = file;
                // A stream of Files would close for good when an interrupted thread writes to it.
                file = new FileOutputStream(path.toFile());
                previous.close();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot write the test's log " + path, e);
            }
        }

        @Override
        public synchronized void write(int value) throws IOException {
            file.write(value);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            file.write(bytes, offset, length);
        }
    }
}
