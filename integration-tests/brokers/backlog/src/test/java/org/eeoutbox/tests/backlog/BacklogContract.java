package org.eeoutbox.tests.backlog;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.backlog.Application.eventually;
import static org.eeoutbox.tests.backlog.app.Commands.AGGREGATES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.backlog.app.Incident;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A backlog of 5,000 events over 200 aggregates, with one poison event and one hanging call. The broker has its default limits,
 * and the consumer is its channel's only one. The test prints the rates, and asserts only counts.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BacklogContract {
    private static final int STEPS = 25;

    /** The poison event fails, is parked and is retried, and the hanging call is reported. */
    private static final Pattern EXPECTED = Pattern.compile("OUTBOX-(216|323|334|332) ");

    /** The inbox also skips the parked copy of each slow call. A failed transaction repeats far more messages. */
    private static final int MAX_REPEATS = 20;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    final List<Path> logs = new ArrayList<>();
    Path directory;
    Postgres postgres;
    Application application;

    /** A running server that has the data source, and the application that connects it to the broker. */
    record Setup(AppServer server, BacklogWar war) {}

    /** Starts the broker and a server, and adds the broker's log to the {@link #logs}. */
    abstract Setup start() throws Exception;

    /** Follows the first deployment. */
    void deployed(AppServer server) throws IOException {}

    @BeforeAll
    void deploy(@TempDir Path temporary) throws Exception {
        directory = temporary;
        postgres = closedAtEnd(Postgres.startNonDurable());
        Setup setup = start();
        AppServer server = closedAtEnd(setup.server());
        logs.add(server.log());
        application = closedAtEnd(new Application(server, setup.war(), directory, postgres.dataSource()));
        application.deploy(/* receives= */ true);
        deployed(server);
    }

    @AfterAll
    void stop() throws Exception {
        for (Path log : logs) {
            Path copy = Path.of("target", getClass().getSimpleName() + "-" + log.getFileName());
            Files.copy(log, copy, StandardCopyOption.REPLACE_EXISTING);
        }
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    @Test
    void aBacklogDrainsPastAPoisonEventAndAHangingCall() throws Exception {
        warmUp();
        double local = drainFromOutbox("local");
        double fromOutbox = drainFromOutbox("broker");
        double fromBroker = drainFromBroker();

        System.out.printf(
                "%s, events a second: %.0f locally, %.0f from the outbox (%.2f), %.0f from the broker (%.2f)%n",
                getClass().getSimpleName(), local, fromOutbox, fromOutbox / local, fromBroker, fromBroker / local);
    }

    /** So that the first rate does not include loading and compiling the code. */
    private void warmUp() throws Exception {
        for (String channel : List.of("broker", "local")) {
            String backlog = "first-" + channel;
            application.call("end-incident/" + backlog);
            application.append(channel, backlog, 5, 0);
            awaitAllEffects(backlog, 5);
        }
    }

    private double drainFromOutbox(String channel) throws Exception {
        Warnings warnings = new Warnings(logs);
        int repeats = application.repeats();
        application.pause(channel);
        application.append(channel, channel, STEPS, 0);
        assertThat(application.pending()).isEqualTo(AGGREGATES * STEPS);
        application.resume(channel);

        double rate = outlastIncident(channel);
        assertThat(warnings.lines()).anyMatch(line -> line.contains("OUTBOX-334"));
        assertThat(warnings.except(EXPECTED)).isEmpty();
        assertThat(application.repeats() - repeats).isLessThan(MAX_REPEATS);
        return rate;
    }

    private double drainFromBroker() throws Exception {
        application.deploy(/* receives= */ false);
        Warnings whilePublishing = new Warnings(logs);
        application.append("broker", "published", STEPS, 0);
        eventually().untilAsserted(() -> assertThat(application.pending()).isZero());
        assertThat(application.effects("published")).isZero();
        assertThat(whilePublishing.except(EXPECTED)).isEmpty();

        Warnings whileDeploying = new Warnings(logs);
        application.deploy(/* receives= */ true);
        Warnings afterwards = new Warnings(logs);

        double rate = outlastIncident("published");
        // Receiving begins during the deployment, about which the servers have warnings of their own.
        assertThat(whileDeploying.except(EXPECTED)).noneMatch(line -> line.contains("OUTBOX-"));
        assertThat(afterwards.except(EXPECTED)).isEmpty();
        assertThat(application.repeats()).isLessThan(MAX_REPEATS);
        return rate;
    }

    /** Returns the events per second until only the two blocked aggregates are left. */
    private double outlastIncident(String backlog) throws Exception {
        int unaffected = (AGGREGATES - 2) * STEPS + 2 * (Incident.STEP - 1);
        eventually()
                .untilAsserted(() -> assertThat(application.effects(backlog))
                        .as("effects of '%s' while the call hangs", backlog)
                        .isEqualTo(unaffected));
        double rate = application.effectsPerSecond(backlog);
        application.call("end-incident/" + backlog);
        awaitAllEffects(backlog, STEPS);
        return rate;
    }

    /** Each event has taken effect once, in its aggregate's order, and nothing is left. */
    final void awaitAllEffects(String backlog, int steps) throws SQLException {
        eventually()
                .untilAsserted(
                        () -> assertThat(application.effects(backlog)).isGreaterThanOrEqualTo(AGGREGATES * steps));
        eventually().untilAsserted(() -> assertThat(application.pending()).isZero());
        String inOrder =
                IntStream.rangeClosed(1, steps).mapToObj(Integer::toString).collect(joining(","));
        assertThat(application.effectsByAggregate(backlog)).hasSize(AGGREGATES).containsOnly(inOrder);
        assertThat(application.count("outbox_quarantine")).isZero();
    }

    /** The server for a broker that runs outside of it. */
    final AppServer payaraMicro() {
        return PayaraMicro.builder()
                .quickStart()
                .autodeploy()
                .directory(directory.resolve("payara"))
                .library(DatabaseProduct.POSTGRESQL.driverJar())
                .jdbcResource(JdbcResource.of(BacklogWar.DATA_SOURCE, postgres))
                .start();
    }

    final <T extends AutoCloseable> T closedAtEnd(T resource) {
        started.push(resource);
        return resource;
    }
}
