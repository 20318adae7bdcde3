package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackTraceTest {

    private static final StackTraceElement CONSUMER = new StackTraceElement("shop.Billing", "on", "Billing.java", 42);
    private static final String CONSUMERS_LINE = "\tat shop.Billing.on(Billing.java:42)";

    private static String trace(Throwable failure) {
        return StackTrace.of(failure);
    }

    private static List<StackTraceElement> frames(String type, int count) {
        return IntStream.range(0, count)
                .mapToObj(line -> new StackTraceElement(type, "invoke", "Generated.java", line))
                .toList();
    }

    /** The consumer's frame is far from both ends. */
    private static <T extends Throwable> T inServer(T failure) {
        List<StackTraceElement> frames = new ArrayList<>(frames("org.hibernate.engine.spi.ActionQueue", 500));
        frames.add(CONSUMER);
        frames.addAll(frames("org.jboss.invocation.InterceptorContext", 500));
        failure.setStackTrace(frames.toArray(StackTraceElement[]::new));
        return failure;
    }

    @Test
    void aShortTraceIsWholeApartFromRepeatedFrames() {
        Exception root = new SQLException("duplicate key\nDetail: (id)=(7)");
        root.setStackTrace(new StackTraceElement[] {CONSUMER});
        Exception outer = new IllegalStateException("cannot bill", root);
        outer.setStackTrace(new StackTraceElement[] {new StackTraceElement("shop.Native", "call", null, -2)});

        assertThat(trace(outer)).isEqualTo("""
                        java.lang.IllegalStateException: cannot bill
                        \tat shop.Native.call(Unknown Source)
                        Caused by: java.sql.SQLException: duplicate key
                          Detail: (id)=(7)
                        \tat shop.Billing.on(Billing.java:42)""");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 8, 300})
    void theRootCauseAndTheConsumersFrameSurviveTheBound(int wrappers) {
        Throwable failure = inServer(new SQLException("the root " + "x".repeat(100_000)));
        for (int i = 0; i < wrappers; i++) {
            failure = inServer(new IllegalStateException("wrapper " + "y".repeat(100_000), failure));
        }

        String trace = trace(failure);
        String bare = StackTrace.withoutMessages(failure, 4_000);

        assertThat(trace).hasSizeLessThanOrEqualTo(16_000);
        assertThat(trace.substring(trace.indexOf("java.sql.SQLException: the root")))
                .contains("ActionQueue.invoke(Generated.java:0)", CONSUMERS_LINE, " more");
        assertThat(bare).hasSizeLessThanOrEqualTo(4_000).doesNotContain("the root", "wrapper");
        assertThat(bare.substring(bare.indexOf("java.sql.SQLException\n"))).contains(CONSUMERS_LINE);
    }

    @Test
    void aRecursionLeavesRoomForItsCaller() {
        List<StackTraceElement> frames = new ArrayList<>(
                Collections.nCopies(1_000, new StackTraceElement("shop.Prices", "total", "Prices.java", 9)));
        frames.add(CONSUMER);
        Error overflow = new StackOverflowError();
        overflow.setStackTrace(frames.toArray(StackTraceElement[]::new));

        assertThat(trace(overflow)).hasSizeLessThanOrEqualTo(16_000).endsWith(CONSUMERS_LINE);
    }

    @Test
    void aCycleOfCausesIsPrintedOnce() {
        Exception first = new Exception("first");
        first.initCause(new Exception("second", first));

        assertThat(trace(first).lines().filter(line -> !line.startsWith("\t")))
                .containsExactly("java.lang.Exception: first", "Caused by: java.lang.Exception: second");
    }

    @Test
    void noLineOfAMessageLooksLikeAFrame() {
        Exception failure = new Exception("remote:\r\n\tat customer ann@example.org\r\tat ann@example.org");

        assertThat(trace(failure).lines().filter(line -> line.contains("ann@")))
                .hasSize(2)
                .noneMatch(line -> line.startsWith("\t"));
    }

    @Test
    void anExceptionWhoseMethodsThrowHasItsClass() {
        class Broken extends Exception {
            private static final long serialVersionUID = 1L;

            @Override
            public String getMessage() {
                throw new IllegalStateException();
            }

            @Override
            public synchronized Throwable getCause() {
                throw new IllegalStateException();
            }

            @Override
            public StackTraceElement[] getStackTrace() {
                throw new IllegalStateException();
            }
        }

        assertThat(trace(new Broken())).isEqualTo(Broken.class.getName());
    }

    @Test
    void anEncryptedEventsFailureKeepsClassesAndFramesOnly() {
        Throwable redacted =
                RedactedException.of(new IllegalStateException("secret", inServer(new SQLException("secret"))));

        assertThat(trace(redacted))
                .contains("java.sql.SQLException", CONSUMERS_LINE)
                .doesNotContain("secret");
    }

    @Test
    void theReportOfAnEarlierFailureHasThatTraceOrNone() {
        for (String trace : List.of("earlier", "")) {
            Exception report = new Exception();
            new FailureRecord("IOException", "refused", null, trace).attachTo(report);

            assertThat(FailureRecord.of(report).trace()).isEqualTo(trace);
        }
    }
}
