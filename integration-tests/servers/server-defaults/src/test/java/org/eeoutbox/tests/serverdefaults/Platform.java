package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/**
 * Deploys the shop twice on one server, with and without batches, and sends both the same traffic: first orders one by
 * one, then a backlog on each healthy channel, and last the events that cause failures.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class Platform {
    Application singly;
    Application batches;

    /** What the server has logged during the orders. */
    List<String> ordersLog;

    /** What it has logged during the healthy backlogs. */
    List<String> backlogLog;

    /** All that it has logged before the first failure. */
    List<String> healthyLog;

    boolean sharedCache;

    private DatabaseServer databaseServer;
    private AppServer server;

    abstract AppServer startServer(Path directory, List<Application> applications) throws IOException;

    DatabaseServer startDatabase() {
        return Postgres.builder().fsync(false).start();
    }

    /** A platform without batches has only the first. */
    List<Application> both() {
        return List.of(singly, batches);
    }

    /** Whether a channel gets traffic. */
    boolean serves(Channel channel) {
        return true;
    }

    @BeforeAll
    void run() throws IOException, SQLException {
        Path directory = Files.createTempDirectory(
                Path.of("target").toAbsolutePath(), getClass().getSimpleName());
        databaseServer = startDatabase();
        singly = new Application(databaseServer, false);
        batches = new Application(databaseServer, true);
        server = startServer(directory, both());
        for (Application each : both()) {
            each.open(server.uri());
        }
        sharedCache = both().get(both().size() - 1).hasSharedCache();

        int start = log().size();
        for (int order = 1; order <= Channel.ORDERS.events; order++) {
            for (Application each : both()) {
                each.fire(Channel.ORDERS, order, order);
            }
        }
        drain(List.of(Channel.ORDERS));
        ordersLog = log().stream().skip(start).toList();

        List<Channel> healthy = Channel.backlogs();
        for (int i = 0; i < healthy.size(); i++) {
            fire(List.of(healthy.get(i)));
            // The slow first channel and three others at a time fit into every server's default pool.
            if (i > 2) {
                drain(List.of(healthy.get(i - 2)));
            }
        }
        drain(healthy);
        drain(List.of(Channel.FORWARDED));
        healthyLog = log();
        backlogLog = healthyLog.subList(start + ordersLog.size(), healthyLog.size());

        fire(List.of(Channel.CALLS_SINGLETON, Channel.DUPLICATES, Channel.CONFLICTS));
    }

    /** The lines of the log without colours. By default it has the levels from INFO up. */
    private List<String> log() throws IOException {
        return new String(Files.readAllBytes(server.log()), StandardCharsets.UTF_8)
                .replaceAll("\\e\\[[\\d;]*m", "")
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    private void fire(List<Channel> channels) {
        channels.stream().filter(this::serves).forEach(channel -> both().forEach(each -> each.fire(channel)));
    }

    private void drain(List<Channel> channels) {
        for (Channel channel : channels) {
            try {
                both().forEach(each -> each.awaitDrained(channel));
            } catch (ConditionTimeoutException ignored) {
                // The channel's own test reports it, and the other tests still have their results.
            }
        }
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.kill();
        }
        if (databaseServer != null) {
            databaseServer.close();
        }
    }
}
