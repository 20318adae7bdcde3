package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tested instance is no bean, so it sees only the events that a test passes. */
class MissingStartupTest {

    private static final List<String> NOTIFIED = new CopyOnWriteArrayList<>();

    @Dependent
    static class Observers {
        void consumers(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
            NOTIFIED.add("consumers");
        }

        void check(@Observes Startup event) {
            NOTIFIED.add("check");
        }
    }

    private final MissingStartup startup = new MissingStartup();
    private WeldContainer container;

    @BeforeEach
    @SuppressWarnings("UnnecessaryAssignment") // The container does not know this instance.
    void start() {
        container = new Weld().disableDiscovery().addBeanClass(Observers.class).initialize();
        startup.beans = container.getBeanManager();
        NOTIFIED.clear();
    }

    @AfterEach
    void stop() {
        container.close();
    }

    private static long overdue() {
        return System.nanoTime() + MissingStartup.TIMEOUT_NANOS;
    }

    @Test
    void theObserversAreNotifiedOnceAndInOrder() {
        startup.initialized(this);

        startup.replaceIfOverdue(overdue());
        startup.replaceIfOverdue(overdue());

        assertThat(NOTIFIED).containsExactly("check", "consumers");
    }

    @Test
    void nothingHappensWhileTheApplicationMayStillBeStarting() {
        startup.replaceIfOverdue(overdue());
        long before = System.nanoTime();
        startup.initialized(this);
        startup.replaceIfOverdue(before);

        assertThat(NOTIFIED).isEmpty();
    }

    @Test
    void aContainerThatFiresTheEventIsLeftAlone() {
        startup.initialized(this);
        startup.started(new Startup());

        startup.replaceIfOverdue(overdue());

        assertThat(NOTIFIED).isEmpty();
    }
}
