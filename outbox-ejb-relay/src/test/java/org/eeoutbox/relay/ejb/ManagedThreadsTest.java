package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManagedThreadsTest {

    /** The part of WildFly's MBean that is read. */
    public interface StateMXBean {
        String getRunningState();
    }

    private final ManagedThreads host = new ManagedThreads(null, null);

    @Test
    void otherServersAreNeverSuspended() {
        assertThat(host.isSuspended()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"normal, false", "suspending, true", "suspended, true"})
    void wildFlyIsAsked(String state, boolean suspended) throws JMException {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName name = new ObjectName("jboss.root:type=state");
        server.registerMBean((StateMXBean) () -> state, name);
        try {
            assertThat(host.isSuspended()).isEqualTo(suspended);
        } finally {
            server.unregisterMBean(name);
        }
    }
}
