package org.eeoutbox.bench.suite.interference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class DrainWindowTest {

    private final AtomicLong published = new AtomicLong(100);
    private final AtomicLong clock = new AtomicLong();

    @Test
    void endsAfterItsTime() {
        DrainWindow window = open();

        advance(3, 300);
        assertThat(window.poll()).isFalse();
        advance(1, 100);
        assertThat(window.poll()).isTrue();
        assertThat(window.perSecond()).isEqualTo(100);
    }

    @Test
    void endsWithTheBacklog() {
        DrainWindow window = open();

        advance(2, 900);

        assertThat(window.poll()).isTrue();
        assertThat(window.perSecond()).isEqualTo(450);
    }

    @Test
    void rejectsABacklogThatIsAlreadyGone() {
        published.set(1_000);

        assertThatThrownBy(this::open).hasMessageContaining("gone before");
    }

    private DrainWindow open() {
        return new DrainWindow(published::get, 1_000, Duration.ofSeconds(4), clock::get);
    }

    private void advance(int seconds, int records) {
        clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
        published.addAndGet(records);
    }
}
