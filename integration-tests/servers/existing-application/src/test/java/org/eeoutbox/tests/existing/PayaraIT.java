package org.eeoutbox.tests.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Test;

/** Deploys the shop on an empty database, with the README's settings and a key from the environment. */
class PayaraIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final HttpClient client = Http.client();

    @Test
    void billsAnOrder() throws Exception {
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                PayaraMicro server = PayaraMicro.builder()
                        .quickStart()
                        .directory(Files.createTempDirectory(Path.of("target").toAbsolutePath(), "payara"))
                        .library(postgres.product().driverJar())
                        .jdbcResource(JdbcResource.of("jdbc/shop", postgres))
                        .environment("SHOP_KEYS", "2026a:AAECAwQFBgcICQoLDA0ODw==")
                        .autodeploy()
                        .start()) {
            server.deploy(Path.of("target/shop.war"));

            HttpResponse<String> created = send("POST", server.uri().resolve("shop/api/orders?cents=1250&iban=DE02"));

            assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
            URI order = URI.create(created.headers().firstValue("Location").orElseThrow());
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(send("GET", order).body()).isEqualTo("1250 from DE02"));
            assertThat(Files.readAllLines(server.log()))
                    .filteredOn(line -> line.matches(".*(WARNING|SEVERE).*org[.]eeoutbox.*"))
                    .as("the outbox warns only of the class that no consumer could read")
                    .singleElement()
                    .asString()
                    .contains("OUTBOX-108", "ParcelShipped");
        }
    }

    private HttpResponse<String> send(String method, URI uri) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
