package org.eeoutbox.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import shop.Driver;
import shop.Effect;
import shop.Shipper;
import shop.Workers;

/** WildFly's pooled connection factories, with each kind of transaction support. */
class PooledFactoryIT {
    private static final Map<String, String> FACTORIES = Map.of(
            "xa", "transaction=xa",
            "local", "transaction=local",
            "own", "transaction=none,allow-local-transactions=true",
            "none", "transaction=none");

    private static final String CONFIGURATION = """
            outbox.schema=create
            outbox.channels=jobs
            outbox.attempts.max=1
            mp.messaging.outgoing.jobs.connector=outbox-jms
            mp.messaging.outgoing.jobs.destination=java:/jms/%1$s
            mp.messaging.outgoing.jobs.connection-factory=java:/factory/%2$s
            """;

    private static final String INCOMING = """
            mp.messaging.incoming.%1$s.connector=outbox-jms
            mp.messaging.incoming.%1$s.destination=java:/jms/%2$s
            mp.messaging.incoming.%1$s.connection-factory=java:/factory/%3$s
            outbox.consumer.%1$s.on-failure=nack
            """;

    private static final String CONCURRENT = """
            mp.messaging.incoming.parcels.connector=outbox-jms
            mp.messaging.incoming.parcels.destination=java:/jms/parcels
            mp.messaging.incoming.parcels.connection-factory=java:/JmsXA
            mp.messaging.incoming.parcels.transaction-timeout=5s
            outbox.consumer.parcels.concurrency=8
            """;

    private static AppServer server;

    @BeforeAll
    static void deploy(@TempDir Path directory) throws IOException {
        String broker = "/subsystem=messaging-activemq/server=default/";
        WildFly wildFly =
                WildFly.in(directory).configuration("standalone-full.xml").reactiveMessaging();
        FACTORIES.forEach((name, support) -> wildFly.cli(broker + "pooled-connection-factory=" + name
                + ":add(connectors=[in-vm],entries=[java:/factory/" + name + "]," + support + ")"));
        for (String name : List.of("xa", "local", "own", "none", "refused", "parcels")) {
            wildFly.cli(broker + "jms-queue=" + name + ":add(entries=[java:/jms/" + name + "])")
                    .cli("/subsystem=datasources/data-source=" + name + ":add(driver-name=h2,jndi-name=java:/jdbc/"
                            + name + ",connection-url=\"jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1\")");
        }
        for (String name : FACTORIES.keySet()) {
            wildFly.deploy(war(directory, name, name, name.equals("none") ? "xa" : name));
        }
        server = wildFly.deploy(
                        war(directory, "parcels", CONFIGURATION.formatted("parcels", "xa") + CONCURRENT, Shipper.class))
                .start();
    }

    private static Path war(Path directory, String name, String outgoing, String incoming) throws IOException {
        String configuration = CONFIGURATION.formatted(name, outgoing)
                + INCOMING.formatted("first", name, incoming)
                + INCOMING.formatted("second", name, incoming);
        return war(directory, name, configuration, Workers.class);
    }

    private static Path war(Path directory, String name, String configuration, Class<?> consumer) throws IOException {
        String unit = Files.readString(Path.of("../../examples/quickstart/src/main/resources/META-INF/persistence.xml"))
                .replaceFirst("<mapping-file>", "<jta-data-source>java:/jdbc/" + name + "</jta-data-source>$0");
        return War.create(directory.resolve(name + ".war"))
                .withLibrariesOf(
                        ServerContract.QUICKSTART, jar -> jar.matches("(outbox-(api|jpa|ejb-relay)|uuid-creator)-.*"))
                .withLibrary(Classpath.jar(JmsConnector.class.getName()))
                .withLibrary(Classpath.connectorSupport())
                .withResource("META-INF/microprofile-config.properties", configuration)
                .withResource("META-INF/persistence.xml", unit)
                .withClass(Driver.class)
                .withClass(Effect.class)
                .withClass(consumer)
                .path();
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
            Files.write(Path.of("target", "PooledFactoryIT.log"), Files.readAllBytes(server.log()));
        }
    }

    /** The application "none" publishes without transactions, and consumes with XA. */
    @ParameterizedTest
    @CsvSource({"xa, JTA", "local, local", "own, local", "none, no"})
    void aNackedEventComesAgainBeforeItsSuccessors(String name, String transactions) throws Exception {
        assertThat(get(name + "/append/jobs/job/1/8").statusCode()).isEqualTo(200);

        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(300))
                .until(() -> effects(name).size() == 8
                        && get(name + "/browse/" + name).body().isEmpty());
        assertThat(effects(name)).containsExactly("1", "2", "3", "4", "5", "6", "7", "8");
        assertThat(log())
                .filteredOn(line -> line.contains("OUTBOX-501") && line.contains("java:/factory/" + name))
                .isNotEmpty()
                .allMatch(line -> line.contains("with " + transactions + " transactions"));
    }

    @Test
    void anIncomingChannelOnAFactoryWithoutTransactionsFailsTheDeployment(@TempDir Path directory) throws Exception {
        Path deployments = server.log().resolveSibling("standalone/deployments");
        Files.move(war(directory, "refused", "xa", "none"), deployments.resolve("refused.war"));
        Path failed = deployments.resolve("refused.war.failed");

        await().atMost(Duration.ofMinutes(2))
                .until(() -> (Files.exists(failed) && Files.size(failed) > 0)
                        || Files.exists(deployments.resolve("refused.war.deployed")));
        assertThat(failed).content().contains("java:/factory/none", "allow-local-transactions");
    }

    @Test
    void concurrentCallsKeepTheirOrderPastAParkedEventAndATransactionTimeout() throws Exception {
        assertThat(get("parcels/append/jobs/parcel/20/5").statusCode()).isEqualTo(200);

        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(300))
                .until(() -> get("parcels/effects/shipper").body().lines().count() >= 96
                        && log().stream().anyMatch(line -> line.contains("OUTBOX-502 Channel 'parcels'"))
                        && get("parcels/browse/parcels").body().isEmpty());
        List<String> effects = get("parcels/effects/shipper").body().lines().toList();
        for (int i = 0; i < 20; i++) {
            String parcel = "parcel" + i + " ";
            assertThat(effects)
                    .filteredOn(effect -> effect.startsWith(parcel))
                    .isEqualTo(IntStream.rangeClosed(1, i == 0 ? 1 : 5)
                            .mapToObj(step -> parcel + step)
                            .toList());
        }
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                get("parcels/quarantine/parcels@shipper").body().lines())
                        .containsExactly("parcel0"));
    }

    /** Each channel has an inbox of its own, so a redelivery to the other one repeats an effect. */
    private static List<String> effects(String application) throws Exception {
        return get(application + "/effects/worker").body().lines().distinct().toList();
    }

    private static List<String> log() throws IOException {
        return new String(Files.readAllBytes(server.log()), UTF_8).lines().toList();
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return Http.client()
                .send(
                        HttpRequest.newBuilder(server.uri().resolve(path))
                                .timeout(Duration.ofMinutes(2))
                                .build(),
                        HttpResponse.BodyHandlers.ofString(UTF_8));
    }
}
