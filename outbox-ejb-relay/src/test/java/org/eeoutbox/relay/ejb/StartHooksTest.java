package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class StartHooksTest {
    private final StartHooks hooks = new StartHooks();
    private final AtomicInteger starts = new AtomicInteger();

    @Test
    void withoutObserversNothingIsAwaited() {
        hooks.whenEnded(starts::incrementAndGet, 0);
        assertThat(starts).hasValue(1);
    }

    @Test
    void anObserverThatWaitsForAConsumerDoesNotHangTheStart() {
        hooks.expect(String.class);
        hooks.whenEnded(starts::incrementAndGet, 0);
        hooks.begun(String.class);

        assertThat(hooks.giveUpIfOverdue(StartHooks.TIMEOUT_NANOS)).containsExactly("java.lang.String");
        assertThat(starts).hasValue(1);
        hooks.ended(String.class);
        assertThat(starts).hasValue(1);
    }

    @Test
    void anObserverThatHasBegunIsAwaited() {
        hooks.expect(String.class);
        hooks.whenEnded(starts::incrementAndGet, 0);
        hooks.begun(String.class);

        hooks.giveUpIfOverdue(StartHooks.TIMEOUT_NANOS - 1);
        assertThat(starts).hasValue(0);

        hooks.ended(String.class);
        hooks.ended(String.class);
        assertThat(starts).hasValue(1);
    }

    @Test
    void oneThatNeverBeginsIsAwaitedUntilTheTimeout() {
        hooks.expect(String.class);
        hooks.whenEnded(starts::incrementAndGet, 1);
        hooks.giveUpIfOverdue(StartHooks.TIMEOUT_NANOS);
        assertThat(starts).hasValue(0);

        hooks.giveUpIfOverdue(StartHooks.TIMEOUT_NANOS + 1);
        assertThat(starts).hasValue(1);
    }
}
