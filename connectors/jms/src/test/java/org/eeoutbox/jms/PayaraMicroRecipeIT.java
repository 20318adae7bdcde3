package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Redeploys the quickstart with the commands and keys that the JMS guide gives for Payara Micro. */
class PayaraMicroRecipeIT {
    private static final int DEPLOYMENTS = 4;

    @TempDir
    static Path downloads;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private final ArtemisBroker broker = new ArtemisBroker("orders");

    @BeforeAll
    static void downloadTheClient() throws IOException {
        Files.writeString(downloads.resolve("artemis.xml"), block("xml"));
        for (String line : block("sh").replace("\\\n", "").lines().toList()) {
            if (line.startsWith("mvn ")) {
                Maven.ofThisBuild()
                        .run(downloads, line.substring("mvn ".length()).split(" +", -1));
            }
        }
    }

    @Test
    void theRecipeDeliversEventsAndClassLoadersDoNotAccumulate() throws Exception {
        try (PayaraMicro server = server().library(libraries()).start()) {
            redeploy(server, shop(keys()));

            // The thread of Payara's GFFileHandler keeps one as its context class loader.
            eventually().untilAsserted(() -> assertThat(loadedCopies(server)).isLessThanOrEqualTo(1));
        }
    }

    @Test
    void theRecipesJarsLeakEveryClassLoaderIfTheyAreInTheWar() throws Exception {
        War war = shop(keys());
        try (Stream<Path> jars = Files.list(libraries())) {
            for (Path jar : jars.toList()) {
                war.withLibrary(jar);
            }
        }
        try (PayaraMicro server = server().start()) {
            redeploy(server, war);

            // Idle threads of Artemis's pools end after a minute.
            eventually().during(Duration.ofSeconds(70)).until(() -> loadedCopies(server) >= DEPLOYMENTS);
        }
    }

    @Test
    void theRecipesStepsAreAdvisedInTheLog() throws Exception {
        try (PayaraMicro server = server().start()) {
            String withoutBroker = keys().replaceAll(".*(initial-context-factory|provider-url).*", "");
            assertAdvises(server, withoutBroker, "Payara Micro.*'provider-url'");
            assertAdvises(server, keys(), "Cannot load .*--addlibs");
        }
    }

    private void assertAdvises(PayaraMicro server, String keys, String advice) throws IOException {
        Path war = shop(keys).path();
        server.deploy(war);
        eventually().untilAsserted(() -> assertThat(server.logText()).containsPattern("OUTBOX-502 .*" + advice));
        server.undeploy(war);
    }

    private PayaraMicroBuilder server() {
        return PayaraMicro.builder()
                .quickStart()
                .autodeploy()
                .jvmArgument("-XX:SoftRefLRUPolicyMSPerMB=0")
                .directory(directory.resolve("server"));
    }

    private String keys() throws IOException {
        return block("properties").replaceAll("tcp://[\\w.:]+", broker.url());
    }

    private War shop(String keys) throws IOException {
        return War.copy(ServerContract.LOCAL_STARTER, directory)
                .withLibrary(Classpath.jar(JmsConnector.class.getName()))
                .withLibrary(Classpath.connectorSupport())
                .withResource("META-INF/microprofile-config.properties", "outbox.schema=create\n" + keys);
    }

    private static void redeploy(PayaraMicro server, War war) throws Exception {
        for (int i = 1; i <= DEPLOYMENTS; i++) {
            server.deploy(war.path());
            int total = 100 + i;
            send(HttpRequest.newBuilder(server.uri().resolve("shop/api/orders"))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString("total=" + total)));
            HttpRequest.Builder invoices = HttpRequest.newBuilder(server.uri().resolve("shop/api/orders/invoices"));
            eventually().untilAsserted(() -> assertThat(send(invoices)).contains("\"total\":" + total));
            server.undeploy(war.path());
        }
        assertThat(server.logText()).contains("OUTBOX-501 Channel 'orders-loopback'");
    }

    private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = Http.client().send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s", response.body()).isBetween(200, 204);
        return response.body();
    }

    /** Counts the class loaders of the WAR that survive a garbage collection. */
    private long loadedCopies(PayaraMicro server) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String pid = Long.toString(server.pid());
        String type = JmsSettings.class.getName();
        Command.run(directory, List.of(jcmd, pid, "GC.run"));
        return Command.run(directory, List.of(jcmd, pid, "VM.class_hierarchy", type))
                .lines()
                .filter(line -> line.contains(type + "/"))
                .count();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(5));
    }

    private static Path libraries() throws IOException {
        return downloads.resolve(find("--addlibs (\\S+)", block("sh")));
    }

    private static String block(String language) {
        return Markdown.page("docs/topics/brokers/jms.md")
                .section("Payara Micro")
                .code(language)
                .get(0);
    }

    private static String find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
