package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.nio.file.Path;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedDeploymentIT {

    @WebListener
    public static class FailingListener implements ServletContextListener {
        @Override
        public void contextInitialized(ServletContextEvent event) {
            throw new IllegalStateException("The application's own fault");
        }
    }

    @Test
    void theOutboxAddsNoErrorToAnUnrelatedFailureOnPayara(@TempDir Path directory) throws Exception {
        Path war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withClass(FailingListener.class)
                .path();
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .autodeploy()
                .start()) {
            assertThat(server.tryDeploy(war)).isFalse();
            server.stop();

            assertThat(server.log())
                    .content()
                    .contains("The application's own fault")
                    .doesNotContain("PayaraExtension");
        }
    }
}
