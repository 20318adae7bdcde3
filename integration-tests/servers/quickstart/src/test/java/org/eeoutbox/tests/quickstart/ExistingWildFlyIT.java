package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual on a running WildFly, with an application that has two persistence units. */
class ExistingWildFlyIT {

    private static final Markdown PAGE = Markdown.page("docs/guide/existing-application.md");
    private static final Markdown SERVERS = Markdown.page("docs/topics/servers.md");
    private static final Markdown MONITORING = SERVERS.section("Health and metrics on WildFly");

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String UNITS = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="legacy">
                <exclude-unlisted-classes>true</exclude-unlisted-classes>
              </persistence-unit>
              <persistence-unit name="shop">
                <jta-data-source>java:jboss/datasources/shop</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/>
                  %s
                </properties>
              </persistence-unit>
            </persistence>
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void thePageLeadsToADeliveryWithHealthAndMetrics() throws Exception {
        WildFly wildFly = WildFly.in(directory.resolve("server"));
        try (Postgres postgres = Postgres.start();
                AppServer server = wildFly.dataSource(
                                "java:jboss/datasources/shop", postgres.jdbcUrl(), postgres.user(), postgres.password())
                        .scanOften()
                        .start()) {
            String management = Pattern.compile("http://([\\d.]+:\\d+)/management")
                    .matcher(server.logText())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            String commands = "connect " + management + "\n"
                    + SERVERS.section("A data source that WildFly already has")
                            .code("text")
                            .get(0)
                    + MONITORING.code("text").get(0);
            wildFly.runScript(Files.writeString(directory.resolve("page.cli"), commands));

            Path refused = shop("", "");
            assertThat(server.tryDeploy(refused)).isFalse();
            assertThat(server.logText()).contains("WFLYJPA0061: Persistence unitName was not specified");
            server.undeploy(refused);

            List<String> fixes = PAGE.section("Several persistence units").code("xml");
            server.deploy(shop(fixes.get(0), fixes.get(1)));
            ShopClient shop = new ShopClient(server.uri().resolve("shop/api/"));
            shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");
            await().atMost(ShopClient.TIMEOUT)
                    .until(() -> shop.get("orders/invoices").contains("19.99"));

            List<String> urls = MONITORING
                    .code("sh")
                    .get(0)
                    .replace("curl localhost:9990", "http://" + management)
                    .lines()
                    .toList();
            await().atMost(ShopClient.TIMEOUT).untilAsserted(() -> {
                assertThat(get(urls.get(0))).contains("outbox-relay", "outbox-tables", "outbox-channels");
                assertThat(get(urls.get(1))).containsPattern("(?m)^outbox_.*channel=\"orders\"");
            });
        }
    }

    private static String get(String url) throws IOException, InterruptedException {
        return ShopClient.send(HttpRequest.newBuilder(URI.create(url)));
    }

    private Path shop(String reference, String property) throws IOException {
        return War.copy(GettingStarted.LOCAL_WAR, Files.createTempDirectory(directory, "war"))
                .withResource("META-INF/persistence.xml", UNITS.formatted(property))
                .withFile(
                        "WEB-INF/web.xml",
                        "<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">" + reference
                                + "</web-app>")
                .path();
    }
}
