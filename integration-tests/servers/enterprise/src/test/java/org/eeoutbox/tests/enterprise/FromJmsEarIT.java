package org.eeoutbox.tests.enterprise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.JmsExample;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows "From a JMS send to the outbox" as an EAR on Payara Server with OpenMQ. From step 2 on, orders arrive during each
 * release, and each release finds a backlog in the queue that its predecessor has sent.
 */
class FromJmsEarIT {
    /** More than OpenMQ allows in one transaction. */
    private static final int BACKLOG = 250;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private Postgres database;

    @AutoClose
    private AppServer server;

    private final HttpClient http = Http.client();
    private final AtomicInteger orders = new AtomicInteger();
    private final Set<Integer> accepted = ConcurrentHashMap.newKeySet();
    private JmsExample example;
    private JmsEar ear;

    @Test
    void everyAcceptedOrderHasOneInvoice() throws Exception {
        example = new JmsExample();
        ear = new JmsEar(Enterprise.build(directory), directory.resolve("project"));
        database = Postgres.builder().fsync(false).start();
        server = GlassFishDomain.payaraServer(directory)
                .library(database.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/shop", database))
                .asadmin("create-jms-resource --restype=jakarta.jms.Queue --property=Name=orders jms/orders")
                .start();

        deploy(ear.build(example));
        order(5);
        awaitInvoices();

        example.replaceTheSend();
        deploy(ear.build(example));
        order(5);
        awaitInvoices();

        releaseUnderLoad(example::makeTheMdbIdempotent);
        server.awaitLog(0, "Mail for order ");
        releaseUnderLoad(example::replaceTheMdb);
        releaseUnderLoad(example::consumeBothTypes);
        releaseUnderLoad(example::fireTheClass);

        assertThat(numbers("SELECT COUNT(*) FROM outbox_published WHERE type = 'order.placed.v2'"))
                .doesNotContain(0);
        assertThat(server.logText()).doesNotContainPattern("OUTBOX-(217|250|301|322|323|334) ");
    }

    /** The backlog comes from the running release without its consumer, as after an outage of that. */
    private void releaseUnderLoad(Runnable step) throws Exception {
        deploy(ear.buildWithoutBilling(example));
        int first = orders.get() + 1;
        order(BACKLOG);
        eventually().until(() -> numbers("SELECT COUNT(*) FROM outbox_event").equals(List.of(0)));
        assertThat(invoices()).allMatch(number -> number < first);

        step.run();
        Path next = ear.build(example);
        ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
        try {
            var running = load.scheduleWithFixedDelay(this::tryOrder, 0, 20, TimeUnit.MILLISECONDS);
            deploy(next);
            int before = accepted.size();
            eventually().until(() -> running.isDone() || accepted.size() >= before + 50);
            assertThat(running.isDone()).isFalse();
        } finally {
            load.shutdown();
            assertThat(load.awaitTermination(3, TimeUnit.MINUTES)).isTrue();
        }
        awaitInvoices();
    }

    private void deploy(Path archive) throws IOException {
        server.undeploy(archive);
        server.deploy(archive);
    }

    private void order(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(tryOrder()).as("order %s was accepted", orders).isTrue();
        }
    }

    /** An order's total is its number. */
    private boolean tryOrder() {
        int number = orders.incrementAndGet();
        HttpRequest request = HttpRequest.newBuilder(server.uri().resolve("shop/orders?total=" + number))
                .timeout(Duration.ofMinutes(2))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200
                    && accepted.add(number);
        } catch (IOException duringARelease) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitInvoices() throws SQLException {
        eventually().untilAsserted(() -> assertThat(invoices()).containsAll(accepted));
        assertThat(invoices()).doesNotHaveDuplicates();
    }

    private List<Integer> invoices() throws SQLException {
        return numbers("SELECT total FROM invoice");
    }

    private List<Integer> numbers(String query) throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        try (Connection connection = database.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
        }
        return numbers;
    }

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(200)).atMost(Duration.ofMinutes(3));
    }
}
