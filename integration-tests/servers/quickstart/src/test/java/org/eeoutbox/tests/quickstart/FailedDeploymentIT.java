package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedDeploymentIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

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
            // PayaraMicro.deploy would end the server at the first error, before the application is cleaned up.
            Path autodeploy = directory.resolve("payara/root/autodeploy");
            await().atMost(TIMEOUT).until(() -> Files.readString(server.log()).contains(" ready in "));
            Files.move(war, Files.createDirectories(autodeploy).resolve("shop.war"));
            await().atMost(TIMEOUT).until(() -> Files.exists(autodeploy.resolve("shop.war_deployFailed")));
            server.stop();

            assertThat(server.log())
                    .content()
                    .contains("The application's own fault")
                    .doesNotContain("PayaraExtension");
        }
    }
}
