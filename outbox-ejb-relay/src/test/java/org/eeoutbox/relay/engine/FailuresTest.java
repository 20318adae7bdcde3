package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FailuresTest {

    private final OutboxEvent event = new InMemoryStore(System::nanoTime).append(RelayFixture.SHARD, "a");

    /** What an application may do wrong. */
    static Stream<FailureClassifier> classifiers() {
        return Stream.of(
                (event, cause) -> null,
                (event, cause) -> {
                    throw new IllegalStateException("It does not know either.");
                },
                (event, cause) -> {
                    throw (RuntimeException) cause;
                },
                (event, cause) -> {
                    throw new NoClassDefFoundError("org/acme/Missing");
                });
    }

    @ParameterizedTest
    @MethodSource("classifiers")
    void aClassifierWithoutAnAnswerSaysNothing(FailureClassifier classifier) {
        assertThat(failures(classifier).sort(event, new IllegalStateException("refused")))
                .isEqualTo(Trouble.UNKNOWN);
    }

    @Test
    void anExceptionThatCannotSayWhatItIsIsCalledByItsClass() {
        Throwable mute = new RuntimeException() {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage() {
                throw new IllegalStateException("no message");
            }
        };
        assertThat(failures((event, cause) -> Trouble.EVENT)
                        .attempt(new Row(event), mute, false)
                        .error())
                .isEqualTo(mute.getClass().getName());
    }

    @Test
    void theStoredErrorHasRoomForTheRootCause() {
        Throwable commit = new IllegalStateException(
                "rollback ".repeat(500), new RuntimeException("flush", new SQLException("no table")));

        assertThat(failures((event, cause) -> Trouble.EVENT)
                        .attempt(new Row(event), commit, false)
                        .error())
                .contains("rollback")
                .endsWith("root cause: java.sql.SQLException: no table")
                .hasSizeLessThan(2_000);
    }

    @Test
    void aRedactedFailureIsClassifiedAsThrownAndStoredWithoutMessages() {
        Throwable redacted =
                RedactedException.of(new IllegalStateException("s3cret", new SQLException("s3cret", "23505")));
        Failures failures =
                failures((event, cause) -> cause instanceof IllegalStateException ? Trouble.PERMANENT : Trouble.EVENT);

        assertThat(failures.sort(event, redacted)).isEqualTo(Trouble.PERMANENT);
        var failed = failures.attempt(new Row(event), redacted, true);
        assertThat(failed.kind()).isEqualTo("IllegalStateException");
        assertThat(failed.error()).contains("23505").doesNotContain("s3cret");
    }

    @Test
    void aBrokersNackGivesTheStoreItsStackTrace() {
        Failures failures = failures((event, cause) -> Trouble.EVENT);
        Throwable nack = new IllegalStateException("refused", new SQLException("too large"));

        assertThat(List.of(failures.attempt(new Row(event), nack, false), failures.later(new Row(event), nack, 1)))
                .extracting(failed -> ((Row) failed.claimed()).trace())
                .allSatisfy(trace -> assertThat(trace)
                        .contains("(FailuresTest.java:", "Caused by: java.sql.SQLException: too large"));
    }

    private static Failures failures(FailureClassifier classifier) {
        return new Failures(classifier, RelayFixture.CONFIG, new Backoff(1, 1, () -> 0));
    }

    private record Row(OutboxEvent event, String trace) implements Claimed {
        Row(OutboxEvent event) {
            this(event, "");
        }

        @Override
        public Claimed withStackTrace(String stackTrace) {
            return new Row(event, stackTrace);
        }

        @Override
        public int attempts() {
            return 0;
        }

        @Override
        public Optional<RowFault> fault() {
            return Optional.empty();
        }
    }
}
