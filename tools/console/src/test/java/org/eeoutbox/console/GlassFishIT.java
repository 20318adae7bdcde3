package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.GlassFishEmbedded;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's login and metrics for GlassFish. */
@NullMarked
class GlassFishIT {
    @AutoClose
    private static AppServer server;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        War war = ShopWar.local(directory);
        List<Path> micrometer = jarsOf(Manual.SERVERS.block("<artifactId>micrometer-"), directory);
        for (Path jar : micrometer) {
            war.withLibrary(jar);
        }
        Manual.SERVERS.compile("Metrics", war, "shop", micrometer);
        Manual.CONSOLE.compile("BasicLogin", war, "shop");
        server = GlassFishEmbedded.in(directory)
                .library(Classpath.jar("org.h2.Driver"))
                .jdbcResource(JdbcResource.h2("jdbc/shop", "jdbc:h2:mem:shop", "sa", "sa"))
                .deploy(war.path())
                .start();
    }

    private static List<Path> jarsOf(String dependency, Path directory) throws IOException {
        Path project = Files.createDirectory(directory.resolve("project"));
        Files.writeString(project.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>
                  <dependencies>%s</dependencies>
                </project>
                """.formatted(dependency));
        Maven.ofThisBuild().run(project, "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");
        try (Stream<Path> jars = Files.list(project.resolve("target/dependency"))) {
            return jars.toList();
        }
    }

    @Test
    void theLoginAdmitsTheOperator() {
        ServerContract.assertAdminMayOperate(server.uri(), "shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"admin:", "admin:wrong", "admin", ""})
    void theLoginRefusesOtherCredentials(String credentials) {
        Client client = new Client(server.uri().resolve("shop/outbox-console/"), "");
        String header = "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));

        assertThat(client.send(client.request("api/overview").header("Authorization", header))
                        .status())
                .isEqualTo(401);
    }

    @Test
    void theApplicationStaysOpenAndItsMetricsCountAnEvent() {
        Client client = new Client(server.uri().resolve("shop/"), "");

        assertThat(client.send(client.form("payments/1?cents=100", Map.of())).status())
                .isEqualTo(204);

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(client.get("metrics").body())
                        .contains("outbox_events_captured_total{channel=\"payments\"} 1.0")
                        .containsPattern("outbox_\\w*published\\w*\\{channel=\"payments\"} 1.0"));
    }
}
