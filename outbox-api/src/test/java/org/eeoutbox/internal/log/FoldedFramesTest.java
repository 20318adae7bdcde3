package org.eeoutbox.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FoldedFramesTest {
    private static final String OURS = "org.eeoutbox.relay.Step";
    private static final String WELD = "org.jboss.weld.Handler";
    private static final String APPLICATION = "org.apache.shop.Audit";

    @Test
    void keepsTheApplicationsFramesAndFoldsOnlyOnce() {
        Throwable cause =
                thrownThrough("shop.Billing", OURS, OURS, OURS, OURS, WELD, OURS, APPLICATION, OURS, OURS, WELD);
        Throwable suppressed = thrownThrough(OURS, OURS, OURS, OURS, OURS);
        Throwable failure = thrownThrough(OURS).initCause(cause);
        cause.initCause(failure).addSuppressed(suppressed);

        FoldedFrames.foldIn(failure);
        FoldedFrames.foldIn(failure);

        assertThat(filesOf(cause))
                .containsExactly("shop.Billing", OURS, OURS, OURS, "3 frames", APPLICATION, "2 frames", WELD);
        assertThat(filesOf(suppressed)).containsExactly(OURS, OURS, OURS, "2 frames");
        assertThat(Frames.isPlatform(suppressed.getStackTrace()[3].toString())).isTrue();
    }

    @Test
    void anExceptionWhoseMethodsThrowIsLeftAlone() {
        Throwable broken = new IllegalStateException() {
            private static final long serialVersionUID = 1L;

            @Override
            public StackTraceElement[] getStackTrace() {
                throw new UnsupportedOperationException();
            }
        };
        Throwable failure = thrownThrough(OURS, OURS, OURS, OURS, OURS).initCause(broken);

        FoldedFrames.foldIn(failure);

        assertThat(filesOf(failure)).endsWith("2 frames");
    }

    private static Throwable thrownThrough(String... classes) {
        Throwable failure = new IllegalStateException();
        failure.setStackTrace(Stream.of(classes)
                .map(name -> new StackTraceElement(name, "run", name, 1))
                .toArray(StackTraceElement[]::new));
        return failure;
    }

    private static List<String> filesOf(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .map(StackTraceElement::getFileName)
                .toList();
    }
}
