package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.relay.ejb.HookExtension;
import org.eeoutbox.relay.ejb.RunningNode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The outbox's observers keep the order of the application's. These have no scope, so that other tests do not discover them. */
@NullMarked
class StartupOrderTest {
    private static final List<String> STEPS = new CopyOnWriteArrayList<>();

    static class Migration {
        void start(@Observes @Priority(-10) Startup event) {
            STEPS.add("migration");
        }
    }

    static class Cache {
        void start(@Observes Startup event, HookExtension hooks) {
            STEPS.add("cache");
            hooks.whenStarted(() -> STEPS.add("consumers"));
        }
    }

    static class Announcement {
        void start(@Observes @Priority(Integer.MAX_VALUE - 1) Startup event) {
            STEPS.add("announcement");
        }
    }

    /** After an overflow the order depends on hash codes, so the priorities are checked too. */
    @Test
    void anObserverWithANegativePriorityRunsFirst() {
        try (SeContainer container = start(Migration.class)) {
            assertThat(container.getBeanManager().resolveObserverMethods(new Startup()))
                    .extracting(ObserverMethod::getPriority)
                    .allMatch(priority -> priority <= Integer.MAX_VALUE - 10);
            assertThat(STEPS).containsExactly("migration", "cache", "consumers");
        }
    }

    @Test
    void consumersWaitForAnObserverWithAVeryHighPriority() {
        start(Announcement.class).close();

        assertThat(STEPS).containsExactly("cache", "announcement", "consumers");
    }

    private static SeContainer start(Class<?> observer) {
        STEPS.clear();
        return SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new HookExtension())
                .addBeanClasses(RunningNode.class, Cache.class, observer)
                .initialize();
    }
}
