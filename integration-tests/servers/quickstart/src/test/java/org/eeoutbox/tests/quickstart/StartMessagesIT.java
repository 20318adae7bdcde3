package org.eeoutbox.tests.quickstart;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.mail.LoneMailer;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the start says about a beginner's mistakes, and about the server's private names. */
class StartMessagesIT {

    private static final String PAYARA = "PAYARA_ENLISTMENT PAYARA_DATA_SOURCES PAYARA_UNDEPLOYMENT PAYARA_TRANSACTIONS"
            + " WELD_OBSERVERS ECLIPSELINK_BATCHES ECLIPSELINK_TENANTS";
    private static final String UNIT = "META-INF/persistence.xml";
    private static final Pattern CHECKED = Pattern.compile("The guard (\\w+) has found its names");
    private static final Pattern OUTCOME = Pattern.compile("CWWKZ000[13]I|(?s:CWWKZ000[24]E.*\\n)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "PAYARA_MICRO, PAYARA_CLASS_LOADING " + PAYARA,
        "WILDFLY, WILDFLY_TRANSACTIONS WILDFLY_POOL WELD_OBSERVERS HIBERNATE_BATCHES HIBERNATE_TENANTS",
        "LIBERTY, LIBERTY_TRANSACTIONS LIBERTY_POOL WELD_OBSERVERS ECLIPSELINK_BATCHES ECLIPSELINK_TENANTS",
        "PAYARA_SERVER, PAYARA_CLASS_LOADING " + PAYARA,
        "GLASSFISH, " + PAYARA
    })
    void theGuardsFindTheirNames(Server server, String guards) throws Exception {
        War war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withClass(GuardLog.class)
                // An archive with an extension needs it to remain a bean archive.
                .withFile("WEB-INF/beans.xml", "")
                .withResource("META-INF/services/jakarta.enterprise.inject.spi.Extension", GuardLog.class.getName());

        server.run(war.path(), directory, (uri, log) -> {
            ShopClient.assertDelivers(uri, log);
            String text = Files.readString(log, ISO_8859_1);
            assertThat(CHECKED.matcher(text)
                            .results()
                            .map(found -> found.group(1))
                            .distinct())
                    .containsExactlyInAnyOrder(guards.split(" "));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_MICRO", "WILDFLY", "LIBERTY"})
    void aConsumerWithoutAScopeFailsTheDeployment(Server kind) throws Exception {
        Path war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withClass(Unscoped.class)
                .path();
        try (AppServer server = kind.startEmpty(directory)) {
            assertThat(server.tryDeploy(war)).isFalse();
            assertThat(server.awaitLog(0, "The class .*Unscoped has an @Incoming method.*"))
                    .contains("Add @ApplicationScoped");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_MICRO", "WILDFLY", "LIBERTY"})
    void soDoesOneThatIsAloneInItsArchiveUnlessThatHasNoBeans(Server kind) throws Exception {
        String refusal = "The class .*LoneMailer has an @Incoming method.*";
        try (AppServer server = kind.startEmpty(directory)) {
            assertThat(server.tryDeploy(withMailerJar("annotated", ""))).isFalse();
            server.awaitLog(0, refusal);

            int from = server.logText().length();
            Path alone = War.create(directory.resolve("alone.war"))
                    .withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true)
                    .withResource(UNIT, GettingStarted.files().get("src/main/resources/" + UNIT))
                    .withClass(LoneMailer.class)
                    .path();
            assertThat(server.tryDeploy(alone)).isFalse();
            server.awaitLog(from, refusal);

            assertThat(server.tryDeploy(withMailerJar("none", """
                    <beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="none"/>"""))).isTrue();
            assertThat(server.tryDeploy(withMailerJar("library", null))).isTrue();
        }
    }

    private Path withMailerJar(String name, String beansXml) throws IOException {
        String file = LoneMailer.class.getName().replace('.', '/') + ".class";
        Path jar = directory.resolve(name + ".jar");
        try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            Files.createDirectories(files.getPath(file).getParent());
            Files.copy(Path.of("target/test-classes", file), files.getPath(file));
            if (beansXml != null) {
                Files.writeString(
                        Files.createDirectory(files.getPath("META-INF")).resolve("beans.xml"), beansXml);
            }
        }
        return new War(Files.copy(GettingStarted.LOCAL_WAR, directory.resolve(name + ".war")))
                .withLibrary(jar)
                .path();
    }

    @Test
    void libertyWithoutMpConfigNamesTheFeature() throws Exception {
        try (AppServer server = Server.liberty(directory, xml -> xml.replace("<feature>mpConfig-3.1</feature>", ""))
                .start()) {
            assertThat(drop(server, War.copy(GettingStarted.LOCAL_WAR, directory)))
                    .contains("CWWKZ0002E")
                    .containsPattern("OUTBOX-175 .*<feature>mpConfig-3.1</feature>");
        }
    }

    @Test
    void libertyWithOnlyMicroProfileNamesAllMissingFeatures() throws Exception {
        String features = "<feature>microProfile-6.1</feature><feature>persistence-3.1</feature>";
        try (AppServer server = Server.liberty(
                        directory, xml -> xml.replaceFirst("(?s)<feature>.*</feature>", features))
                .start()) {
            assertThat(drop(server, War.copy(GettingStarted.LOCAL_WAR, directory)))
                    .contains("Add <feature>concurrent-3.0</feature> <feature>enterpriseBeansLite-4.0</feature>"
                            + " <feature>servlet-6.0</feature> to");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"concurrent-3.0", "servlet-6.0"})
    void libertyWithEjbsNamesAnotherMissingFeatureAndNeedsNoRestart(String name) throws Exception {
        String feature = "<feature>" + name + "</feature>";
        try (AppServer server =
                Server.liberty(directory, xml -> xml.replace(feature, "")).start()) {
            assertThat(drop(server, War.copy(GettingStarted.LOCAL_WAR, directory)))
                    .contains("Add " + feature + " to");

            int from = server.logText().length();
            Path config = server.log().resolveSibling("../server.xml");
            Files.writeString(
                    config, Files.readString(config).replace("<featureManager>", "<featureManager>" + feature));
            server.awaitLog(from, "CWWKF0012I.*" + name + "(?s:.*)CWWKF0008I");
            assertThat(server.tryDeploy(War.copy(GettingStarted.LOCAL_WAR, directory)
                            .withResource("edited.txt", "")
                            .path()))
                    .isTrue();
        }
    }

    /** Liberty keeps the EJB classes of a deployment whose discovery has failed, unless the outbox releases them. */
    @Test
    void libertyNeedsNoRestartAfterADefinitionErrorOfTheApplication() throws Exception {
        try (AppServer server = Server.liberty(directory, xml -> xml).start()) {
            assertThat(drop(
                            server,
                            War.copy(GettingStarted.LOCAL_WAR, directory).withClass(TwoScopes.class)))
                    .contains("DefinitionException");
            War corrected = War.copy(GettingStarted.LOCAL_WAR, directory);

            assertThat(drop(server, corrected))
                    .contains("Deploy the application again")
                    .doesNotContain("'outbox.relay'");
            assertThat(server.tryDeploy(corrected.withResource("edited.txt", "").path()))
                    .isTrue();
        }
    }

    @Test
    void libertyKeepsTheEjbsOfAnApplicationWhoseNameBeginsWithARefusedOnes() throws Exception {
        Path admin = Files.copy(GettingStarted.LOCAL_WAR, directory.resolve("shop-admin.war"));
        try (AppServer server = Server.liberty(directory, xml -> xml)
                .deploy(War.copy(admin, Files.createDirectory(directory.resolve("admin")))
                        .withClass(Desk.class)
                        .path())
                .start()) {
            War refused = War.copy(GettingStarted.LOCAL_WAR, directory)
                    .withResource("META-INF/microprofile-config.properties", "outbox.shards=many");
            assertThat(drop(server, refused)).contains("outbox.shards");

            HttpRequest request = HttpRequest.newBuilder(server.uri().resolve("shop-admin/api/desk"))
                    .build();
            assertThat(Http.client()
                            .send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .isEqualTo("open");
        }
    }

    /** Returns what is logged until the application has started or failed. */
    private static String drop(AppServer server, War war) throws IOException {
        int from = server.logText().length();
        server.tryDeploy(war.path());
        return await().atMost(Duration.ofMinutes(3))
                .until(() -> server.logText().substring(from), OUTCOME.asPredicate());
    }
}
