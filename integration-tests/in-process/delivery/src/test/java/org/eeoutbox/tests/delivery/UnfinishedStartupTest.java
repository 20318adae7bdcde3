package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.relay.ejb.HookExtension;
import org.eeoutbox.relay.ejb.RunningNode;
import org.junit.jupiter.api.Test;

/** Consumers start beside a {@code Startup} observer that is overdue, but not after one has failed the deployment. */
class UnfinishedStartupTest {

    private static Runnable observer;

    private final HookExtension hooks = new HookExtension();

    /** It has no scope, so that other tests' containers do not discover it. */
    static class Application {
        void start(@Observes Startup event) {
            observer.run();
        }
    }

    @Test
    void anObserverThatStillRunsIsPassed() {
        AtomicBoolean passed = new AtomicBoolean();
        observer = () ->
                passed.set(CompletableFuture.supplyAsync(this::tickInAnHour).join());

        deploy();

        assertThat(passed).isTrue();
    }

    @Test
    void anObserverThatHasThrownIsNot() {
        observer = () -> {
            throw new IllegalStateException("The application's own fault");
        };

        assertThatThrownBy(this::deploy).hasMessageContaining("The application's own fault");

        assertThat(tickInAnHour()).isFalse();
    }

    private boolean tickInAnHour() {
        hooks.whenStarted(() -> {});
        return hooks.tick(System.nanoTime() + Duration.ofHours(1).toNanos());
    }

    private void deploy() {
        SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(hooks)
                .addBeanClasses(RunningNode.class, Application.class)
                .initialize()
                .close();
    }
}
