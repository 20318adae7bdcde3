package org.eeoutbox.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

class RelayContainerTest {

    /** A connector's thread may outlive the previous test's container. */
    @Test
    void theConfigurationIsReplacedWhileAnotherThreadReadsIt() throws InterruptedException {
        AtomicBoolean done = new AtomicBoolean();
        Thread reader = new Thread(() -> {
            while (!done.get()) {
                ConfigProvider.getConfig();
            }
        });
        reader.start();
        try {
            for (int round = 0; round < 200; round++) {
                Config config = new SmallRyeConfigBuilder().build();
                RelayContainer.replaceConfig(config);
                assertThat(ConfigProvider.getConfig()).isSameAs(config);
            }
        } finally {
            done.set(true);
            reader.join();
            RelayContainer.releaseConfig();
        }
    }
}
