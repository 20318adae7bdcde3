package org.eeoutbox.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Base64;
import java.util.Map;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.brokers.BrokerKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL ends every session, as it does when it restarts. */
class DatabaseRestartIT {

    @TempDir
    Path directory;

    @Test
    void theConsoleAnswersAtOnce() throws Exception {
        Servers.Archives archives = new Servers.Archives(
                Path.of(System.getProperty("outbox.demo.war")),
                Path.of(System.getProperty("outbox.demo.billing-war")),
                Path.of(System.getProperty("outbox.demo.adapter")));
        try (Servers servers = new Servers(
                directory, archives, Ports.choose(0), Database.POSTGRESQL, Relay.POLLING, Progress.toStandardError())) {
            servers.start(BrokerKind.KAFKA);
            String login = "admin:" + servers.console().withLogin(Map.of()).get("console.password");
            URI audit = servers.api().resolve("/outbox-console/audit");
            HttpRequest request = HttpRequest.newBuilder(audit)
                    .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
                    .build();
            assertThat(Http.client().send(request, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);

            try (Connection connection = servers.billingData().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute(
                        "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = 'orders'");
            }

            for (int i = 0; i < 10; i++) {
                assertThat(Http.client()
                                .send(request, BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(200);
            }
        }
    }
}
