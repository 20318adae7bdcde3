package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.quickstart.Server;
import org.eeoutbox.tests.quickstart.ShopClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Releases a clone of the last commit into a file repository, and builds the quickstart against it outside the checkout. */
class PublishedArtifactsIT {
    private static final String VERSION = System.getProperty("outbox.tests.version");
    private static final String STARTER = "outbox-starter-local";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static Maven installed;
    private static Path deployed;

    @BeforeAll
    static void deployAClone() throws Exception {
        installed = Maven.withoutOutbox(directory.resolve("installed"));
        deployed = directory.resolve("deployed");
        Command.run(
                directory,
                List.of("git", "clone", GettingStarted.CHECKOUT.toUri().toString(), "clone"));
        Files.createDirectory(
                directory.resolve("keys"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        gpg("--passphrase", "", "--quick-generate-key", "Throwaway <release@example.org>", "ed25519", "sign", "1d");
        installed.run(
                directory.resolve("clone"),
                "deploy",
                "-Pquick,release",
                "-Dgpg.homedir=" + directory.resolve("keys"),
                "-Drelease.url=https://example.org/outbox",
                "-Drelease.scm.url=https://example.org/outbox/source",
                "-Drelease.scm.connection=scm:git:https://example.org/outbox.git",
                "-Drelease.developer.name=Example Team",
                "-Drelease.developer.email=release@example.org",
                "-DskipTests",
                "-DaltDeploymentRepository=files::" + deployed.toUri());
    }

    @AfterAll
    static void stopTheKeyAgent() throws IOException {
        Command.run(
                directory,
                List.of("gpgconf", "--homedir", directory.resolve("keys").toString(), "--kill", "all"));
    }

    private static String gpg(String... arguments) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("gpg", "--batch", "--homedir", directory.resolve("keys").toString()));
        words.addAll(List.of(arguments));
        return Command.run(directory, words);
    }

    private static List<Path> deployed(String suffixes) throws IOException {
        try (Stream<Path> files = Files.walk(deployed)) {
            return files.filter(file -> file.toString().matches(".*\\.(" + suffixes + ")"))
                    .toList();
        }
    }

    @Test
    void everyFileIsSigned() throws IOException {
        assertThat(deployed("pom|module|jar|rar"))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(gpg("--verify", file + ".asc", file.toString()))
                        .contains("release@example.org"));
    }

    @Test
    void everyArchiveHasTheLicence() throws IOException {
        assertThat(deployed("jar|rar")).isNotEmpty().allSatisfy(file -> {
            try (FileSystem archive = FileSystems.newFileSystem(file)) {
                assertThat(archive.getPath("META-INF/LICENSE"))
                        .hasSameBinaryContentAs(directory.resolve("clone/LICENSE"));
            }
        });
    }

    @Test
    void everyPomHasWhatMavenCentralRequires() throws IOException {
        assertThat(deployed("pom"))
                .isNotEmpty()
                .allSatisfy(pom -> assertThat(pom)
                        .content()
                        .contains(
                                "<name>EE Outbox",
                                "<description>",
                                "<name>Apache-2.0</name>",
                                "<url>https://example.org/outbox</url>",
                                "<url>https://example.org/outbox/source</url>",
                                "<connection>scm:git:https://example.org/outbox.git</connection>",
                                "<name>Example Team</name>")
                        .doesNotContain("${release."));
    }

    @Test
    void thePomBesideGradlesMetadataRefersToIt() throws IOException {
        Path pom = Path.of(deployed("module").get(0).toString().replace(".module", ".pom"));

        assertThat(pom).content().contains("do_not_remove: published-with-gradle-metadata");
    }

    @Test
    void aReleaseWithoutItsPropertiesNamesThem() {
        assertThatThrownBy(() -> installed.run(directory.resolve("clone"), "validate", "-Prelease", "-N"))
                .hasMessageContainingAll("-Drelease.url", "-Drelease.scm.connection", "-Drelease.developer.name");
    }

    @Test
    void exactlyTheModulesOfTheBomArePublishedWithSourcesAndJavadoc() throws IOException {
        List<String> bom = Pattern.compile("<artifactId>(outbox-[^<]+)")
                .matcher(Files.readString(directory.resolve("clone/starters/bom/pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
        Path group = deployed.resolve("org/eeoutbox");

        assertThat(group.toFile().list())
                .filteredOn(module -> !module.endsWith("-parent"))
                .containsExactlyInAnyOrderElementsOf(bom);
        assertThat(bom)
                .filteredOn(module -> !module.equals("outbox-bom") && !module.endsWith("-alignment"))
                .allSatisfy(module -> assertThat(group.resolve(module).resolve(VERSION))
                        .isDirectoryContaining("glob:**-sources.jar")
                        .isDirectoryContaining("glob:**-javadoc.jar"));
    }

    @Test
    void theTutorialsWarGainsNoLibraryUnnoticed() throws Exception {
        GettingStarted.assertLibrariesOfLocalStarter(build(installed, pom -> pom));
    }

    @Test
    void onPayaraMicroFromTheInstalledClone() throws Exception {
        assertDeliversLocallyThenToKafka(Server.PAYARA_MICRO, Server.PAYARA_MICRO, "outbox-starter-payara");
    }

    @Test
    void onPayaraMicroFromTheFileRepositoryWithTheBomAndWithoutKafka() throws Exception {
        String repository = """
        <repositories><repository><id>files</id><url>%s</url></repository></repositories>
        <dependencyManagement><dependencies><dependency>
          <groupId>org.eeoutbox</groupId><artifactId>outbox-bom</artifactId><version>%s</version>
          <type>pom</type><scope>import</scope>
        </dependency></dependencies></dependencyManagement>
        """.formatted(deployed.toUri(), VERSION);
        String exclusions =
                GettingStarted.blocks(
                                Files.readString(GettingStarted.CHECKOUT.resolve("docs/topics/servers.md")), "xml")
                        .stream()
                        .filter(block -> block.startsWith("<exclusions>"))
                        .findFirst()
                        .orElseThrow();
        Path war = build(
                Maven.withoutOutbox(directory.resolve("empty")),
                pom -> pom.replace(STARTER, "outbox-starter-payara")
                        .replace("<version>" + VERSION + "</version>", exclusions)
                        .replace("<build>", repository + "<build>"));

        assertThat(war.resolveSibling("shop/WEB-INF/lib"))
                .isDirectoryNotContaining("glob:**/{kafka-clients,smallrye-*kafka}*.jar");
        ShopClient.assertDeliversOnPayara(war, war.resolveSibling("payara"));
    }

    @Test
    void theTestKitIsOneMoreDependency() throws Exception {
        String kit = GettingStarted.testKit();
        Path project =
                TutorialProject.create(directory, pom -> pom.replace("</dependencies>", kit + "</dependencies>"));
        Files.copy(
                Path.of("src/test/resources/OrdersTest.java.txt"),
                Files.createDirectories(project.resolve("src/test/java/shop")).resolve("OrdersTest.java"));

        for (String file : List.of("src/test/java/shop/ContractTest.java", "outbox-contract.json")) {
            Files.copy(GettingStarted.QUICKSTART.resolve(file), project.resolve(file));
        }

        installed.run(project, "test");

        assertThat(project.resolve("target/surefire-reports/shop.ContractTest.txt"))
                .content()
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(project.resolve("target/surefire-reports/shop.OrdersTest.txt"))
                .content()
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void onWildFly() throws Exception {
        assertDeliversLocallyThenToKafka(Server.WILDFLY, Server.WILDFLY_WITH_MESSAGING, "outbox-starter");
    }

    @Test
    void onOpenLiberty() throws Exception {
        assertDeliversLocallyThenToKafka(Server.LIBERTY, Server.LIBERTY_WITH_MESSAGING, "outbox-starter");
    }

    private static void assertDeliversLocallyThenToKafka(Server plain, Server withMessaging, String messagingStarter)
            throws Exception {
        Path local = build(installed, pom -> pom);
        plain.run(local, local.getParent(), ShopClient::assertDelivers);

        String dependencies = GettingStarted.kafkaDependencies();
        assertDeliversThroughKafka(
                plain,
                build(installed, pom -> pom.replace("</dependencies>", dependencies + "</dependencies>")),
                config -> config);
        // The server's connector reads the topic here, and parking would add a warning about its limits.
        assertDeliversThroughKafka(
                withMessaging,
                build(installed, pom -> pom.replace(STARTER, messagingStarter)),
                config -> config + "outbox.consumer.on-failure=retry\n");
    }

    private static void assertDeliversThroughKafka(Server server, Path war, UnaryOperator<String> editConfig)
            throws Exception {
        try (KafkaBroker kafka = KafkaBroker.builder().fast().start()) {
            kafka.createTopic("orders", 1);
            String config = editConfig.apply(GettingStarted.kafkaConfig(kafka.bootstrapServers()));
            server.run(
                    new War(war).withResource(GettingStarted.CONFIG, config).path(),
                    war.getParent(),
                    server::assertDeliversThroughKafka);

            try (KafkaTopic topic = kafka.topic("orders")) {
                assertThat(topic.await(1, record -> true))
                        .allSatisfy(
                                record -> assertThat(KafkaTopic.text(record)).contains("\"total\":19.99"));
            }
        }
    }

    private static Path build(Maven maven, UnaryOperator<String> editPom) throws Exception {
        Path project = TutorialProject.create(directory, editPom);
        maven.run(project, "package");
        return project.resolve("target/shop.war");
    }
}
