package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Collects {@code System.out} and the outbox's log until it is closed, in the form in which the manual prints them. */
final class Output extends Handler implements AutoCloseable {
    private static final Logger OUTBOX = Logger.getLogger("org.eeoutbox");
    private static final Logger WELD = Logger.getLogger("org.jboss.weld");

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true, UTF_8);
    private final PrintStream previous = System.out;

    Output() {
        System.setOut(out);
        WELD.setLevel(Level.WARNING);
        OUTBOX.setLevel(Level.FINE);
        OUTBOX.setUseParentHandlers(false);
        OUTBOX.addHandler(this);
    }

    /** Asserts that a block shows the exception or one of its causes, with or without the class. */
    static void assertThrown(String block, ThrowingCallable code) {
        Throwable thrown = catchThrowable(code);
        assertThat(thrown).as("the exception for %s", block).isNotNull();
        new Masks().assertContains(linesOf(thrown).toList(), block);
    }

    private static Stream<String> linesOf(Throwable thrown) {
        Stream<Throwable> nested =
                Stream.concat(Stream.ofNullable(thrown.getCause()), Stream.of(thrown.getSuppressed()));
        return Stream.concat((thrown + "\n" + thrown.getMessage()).lines(), nested.flatMap(Output::linesOf));
    }

    List<String> lines() {
        return bytes.toString(UTF_8).lines().toList();
    }

    void assertPrinted(String block) {
        new Masks().assertContains(lines(), block);
    }

    @Override
    public void publish(LogRecord logged) {
        String cause = logged.getThrown() == null ? "" : "\n" + logged.getThrown();
        out.println(logged.getLevel() + " " + new SimpleFormatter().formatMessage(logged) + cause);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        OUTBOX.removeHandler(this);
        OUTBOX.setUseParentHandlers(true);
        OUTBOX.setLevel(null);
        System.setOut(previous);
    }
}
