package org.eeoutbox.tests.quickstart;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the start says about a beginner's mistakes, and about the server's private names. */
class StartMessagesIT {

    private static final String PAYARA = "PAYARA_ENLISTMENT PAYARA_DATA_SOURCES PAYARA_UNDEPLOYMENT PAYARA_TRANSACTIONS"
            + " WELD_OBSERVERS ECLIPSELINK_BATCHES ECLIPSELINK_TENANTS";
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
    void theGuardsFindTheirNamesAndAConsumerWithoutAScopeIsNamed(Server server, String guards) throws Exception {
        War war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withClass(Unscoped.class)
                .withClass(GuardLog.class)
                // An archive with an extension needs it to remain a bean archive.
                .withFile("WEB-INF/beans.xml", "")
                .withResource("META-INF/services/jakarta.enterprise.inject.spi.Extension", GuardLog.class.getName());

        server.run(war.path(), directory, (uri, log) -> {
            // The only warning. Some servers write its text on a line of its own.
            new ShopClient(uri.resolve("shop/api/")).assertDeliversWithWarnings(log, "org.eeoutbox.relay");
            String text = Files.readString(log, ISO_8859_1);
            assertThat(text.lines().filter(line -> line.contains("OUTBOX-261")))
                    .singleElement()
                    .asString()
                    .contains(Unscoped.class.getName(), "Add @ApplicationScoped");
            assertThat(CHECKED.matcher(text)
                            .results()
                            .map(found -> found.group(1))
                            .distinct())
                    .containsExactlyInAnyOrder(guards.split(" "));
        });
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

    /** Liberty keeps the EJB descriptors of a failed deployment, with their classes. */
    @Test
    void libertyAsksForARestartAfterAFailedDeploymentIsCorrected() throws Exception {
        try (AppServer server = Server.liberty(directory, xml -> xml).start()) {
            assertThat(drop(server, withTimeout("60"))).contains("'outbox.consumer.orders.timeout' is '60'");

            assertThat(drop(server, withTimeout("60s")))
                    .contains("Restart the server")
                    .doesNotContain("'outbox.relay'");
        }
        Server.LIBERTY.run(
                withTimeout("60s").path(),
                directory,
                (uri, log) -> new ShopClient(uri.resolve("shop/api/")).assertDeliversWithWarnings(log));
    }

    private War withTimeout(String value) throws IOException {
        return War.copy(GettingStarted.LOCAL_WAR, directory.resolve(value))
                .withResource(
                        GettingStarted.CONFIG,
                        "outbox.defaults=1\noutbox.schema=create\noutbox.consumer.orders.timeout=" + value);
    }

    /** Returns what is logged until the application has started or failed. */
    private static String drop(AppServer server, War war) throws IOException {
        int from = server.logText().length();
        server.tryDeploy(war.path());
        return await().atMost(Duration.ofMinutes(3))
                .until(() -> server.logText().substring(from), OUTCOME.asPredicate());
    }
}
