package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The quickstart with the dependency that docs/topics/servers.md gives for a server without MicroProfile. */
@NullMarked
class WithoutMicroProfileIT {
    private static final Pattern PROBLEM = Pattern.compile(" (WARN|ERROR) ");

    /** Holds a project with only that dependency, and the jars that Maven resolves for it. */
    @TempDir
    static Path project;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @BeforeAll
    static void resolveTheDependency() throws IOException {
        Files.writeString(project.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.example</groupId>
                  <artifactId>shop</artifactId>
                  <version>1.0</version>
                  <dependencies>%s</dependencies>
                </project>
                """.formatted(dependency()));
        Maven.ofThisBuild().run(project, "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");
    }

    @Test
    void theRefusalNamesTheDependency() throws Exception {
        String coordinates = Pattern.compile(">([^<\\s]+)<")
                .matcher(dependency())
                .results()
                .map(element -> element.group(1))
                .collect(Collectors.joining(":"));
        try (AppServer server = wildFly()) {
            assertThat(server.tryDeploy(GettingStarted.LOCAL_WAR)).isFalse();
            assertThat(server.logText()).containsPattern("OUTBOX-175 .*" + Pattern.quote(coordinates));
        }
    }

    @Test
    void aWarThatBundlesOnlyTheApiIsRefusedToo() throws Exception {
        War war = War.copy(GettingStarted.LOCAL_WAR, directory);
        try (Stream<Path> jars = Files.list(project.resolve("target/dependency"))) {
            war.withLibrary(jars.filter(jar -> jar.getFileName().toString().startsWith("microprofile-config-api"))
                    .findFirst()
                    .orElseThrow());
        }
        try (AppServer server = wildFly()) {
            assertThat(server.tryDeploy(war.path())).isFalse();
            assertThat(server.logText()).containsPattern("OUTBOX-175 .*smallrye-config-core.*no implementation");
        }
    }

    @Test
    void itDeliversLocally() throws Exception {
        try (AppServer server = wildFly()) {
            assertDelivers(server, quickstart());
        }
    }

    @Test
    void itPublishesToKafkaAndConsumesFromThere() throws Exception {
        try (KafkaBroker kafka = KafkaBroker.builder().start();
                AppServer server = wildFly()) {
            kafka.createTopic("orders", 1);
            War war = quickstart()
                    .withLibrariesOf(
                            GettingStarted.WAR,
                            jar -> jar.matches("(outbox-kafka|outbox-connector-support|kafka-clients|slf4j).*"))
                    .withResource(GettingStarted.CONFIG, GettingStarted.kafkaConfig(kafka.bootstrapServers()));

            assertDelivers(server, war);

            assertThat(server.logText()).contains("OUTBOX-520");
            try (KafkaTopic topic = kafka.topic("orders")) {
                assertThat(topic.await(1, record -> true))
                        .allSatisfy(
                                record -> assertThat(KafkaTopic.text(record)).contains("\"total\":19.99"));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_MICRO", "WILDFLY", "LIBERTY"})
    void theDependencyDoesNoHarmWhereTheServerHasMicroProfileConfig(Server server) throws Exception {
        server.run(quickstart().path(), directory, ShopClient::assertDelivers);
    }

    /** The invoice is in the database, and neither the outbox nor the server has warned since the deployment began. */
    private static void assertDelivers(AppServer server, War war) throws Exception {
        assertThat(server.logText()).contains("WFLYSRV0025").doesNotContain("Activating MicroProfile");
        int from = server.logText().length();
        server.deploy(war.path());

        ShopClient.assertDelivers(server.uri(), server.log());

        assertThat(server.logText().substring(from).lines()).noneMatch(PROBLEM.asPredicate());
    }

    private AppServer wildFly() throws IOException {
        return WildFly.in(directory).withoutMicroProfile().start();
    }

    private War quickstart() throws IOException {
        War war = War.copy(GettingStarted.LOCAL_WAR, directory);
        try (Stream<Path> jars = Files.list(project.resolve("target/dependency"))) {
            for (Path jar : jars.toList()) {
                war.withLibrary(jar);
            }
        }
        return war;
    }

    private static String dependency() throws IOException {
        return GettingStarted.blocks(Files.readString(GettingStarted.CHECKOUT.resolve("docs/topics/servers.md")), "xml")
                .stream()
                .filter(block -> block.contains("smallrye-config"))
                .findFirst()
                .orElseThrow();
    }
}
