package org.eeoutbox.relay.delivery.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LateFailuresTest {

    private final AtomicLong clock = new AtomicLong(5);
    private final LateFailures failures = new LateFailures(clock::get);

    private static Envelope event(String id, String source) {
        return new Envelope(EventMetadata.of(Map.of("id", id, "source", source), Map.of()), null);
    }

    @ParameterizedTest
    @EnumSource
    void onlyAPermanentFailureOrAWaitIsKeptAndOnlyForItsOwnEventOnce(Kind kind) {
        failures.add(event("1", "/shop"), new Failure(kind, "billing", new IOException()));

        assertThat(failures.take(event("2", "/shop"))).isEmpty();
        assertThat(failures.take(event("1", "/other"))).isEmpty();
        assertThat(failures.take(event("1", "/shop")).isPresent())
                .isEqualTo(kind == Kind.PERMANENT || kind == Kind.WAIT);
        assertThat(failures.take(event("1", "/shop"))).isEmpty();
    }

    @Test
    void aReplayAMinuteLaterGetsItsCall() {
        failures.add(event("1", "/shop"), new Failure(Kind.PERMANENT, "billing", new IOException()));

        clock.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(failures.take(event("1", "/shop"))).isEmpty();
    }
}
