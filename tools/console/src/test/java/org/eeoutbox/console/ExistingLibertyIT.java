package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.difflib.DiffUtils;
import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Checkout;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual, from a server whose only features are MicroProfile and persistence. */
class ExistingLibertyIT {

    private static final Markdown SECTION =
            Markdown.page("docs/topics/servers.md").section("Open Liberty");
    private static final String SERVER = """
            <server>
              <featureManager>
                <feature>microProfile-6.1</feature>
                <feature>persistence-3.1</feature>
              </featureManager>
              <basicRegistry id="basic" realm="shop">
                <user name="clerk" password="${env.CONSOLE_PASSWORD}"/>
              </basicRegistry>
            </server>
            """;

    private final HttpClient http = Http.client();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void theFirstRunDeliversWithHealthMetricsAndTheConsole() throws Exception {
        try (Postgres postgres = Postgres.start();
                AppServer server = OpenLiberty.in(directory)
                        .serverXml(serverXml(postgres))
                        .file("postgresql.jar", Classpath.jar("org.postgresql.Driver"))
                        .deploy(shop())
                        .start()) {
            send(HttpRequest.newBuilder(server.uri().resolve("shop/api/orders"))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString("total=19.99")));
            List<String> paths = SECTION.code("sh")
                    .get(0)
                    .replace("curl localhost:9080", "")
                    .lines()
                    .toList();

            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                assertThat(get(server, "shop/api/orders/invoices")).contains("19.99");
                assertThat(get(server, paths.get(0))).contains("outbox-relay", "outbox-tables", "outbox-channels");
                assertThat(get(server, paths.get(1))).containsPattern("(?m)^outbox_.*channel=\"orders\"");
            });
            Client operator = new Client(server.uri().resolve("/shop/outbox-console/"), "admin");
            operator.api("pause", Map.of("channel", "orders", "reason", "test"));
            assertThat(operator.get("audit").text()).contains("admin pause");
        }
    }

    private static String serverXml(Postgres postgres) {
        String dataSource = block("<library")
                .replace("/path/to/", "")
                .replace("jdbc:postgresql://localhost/shop", postgres.jdbcUrl().replaceFirst("\\?.*", ""))
                .replace("user=\"shop\"", "user=\"" + postgres.user() + '"')
                .replace("secret", postgres.password());
        String userAndGroup = Manual.CONSOLE.block("<basicRegistry>").split("</?basicRegistry>", -1)[1];
        return SERVER.replace("</featureManager>", block("<feature>") + "</featureManager>")
                .replace("</basicRegistry>", userAndGroup + "</basicRegistry>")
                .replace("</server>", dataSource + block("<mpMetrics") + "</server>");
    }

    private Path shop() throws IOException {
        String unit = Files.readString(
                        Checkout.root().resolve("examples/quickstart/src/main/resources/META-INF/persistence.xml"))
                .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>");
        War war = War.copy(
                        Checkout.root().resolve("integration-tests/servers/quickstart-local/target/shop.war"),
                        directory)
                .withResource("META-INF/persistence.xml", unit)
                .withFile("WEB-INF/web.xml", Manual.CONSOLE.block("<login-config>"));
        for (Class<?> type : List.of(ConsoleServlet.class, Mustache.class, DiffUtils.class)) {
            war.withLibrary(Classpath.jar(type.getName()));
        }
        return war.path();
    }

    private static String block(String beginning) {
        return SECTION.code("xml").stream()
                .filter(block -> block.startsWith(beginning))
                .findFirst()
                .orElseThrow();
    }

    private String get(AppServer server, String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(server.uri().resolve(path)));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response::body).isBetween(200, 299);
        return response.body();
    }
}
