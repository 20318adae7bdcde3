package org.eeoutbox.demo;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.sql.DataSource;
import org.eeoutbox.lab.brokers.Broker;
import org.eeoutbox.lab.brokers.BrokerKind;
import org.eeoutbox.lab.brokers.BrokerOptions;
import org.eeoutbox.lab.brokers.Channels;
import org.eeoutbox.lab.brokers.MessageReader;

/**
 * The database, the broker, and the two services of the example: orders are placed in one and billed by the other, which
 * reads the first one's events. One thread starts and uses them; {@link #close()} may come from another at any time.
 */
final class Servers implements AutoCloseable {

    static final String TOPIC = "orders";

    private static final String INVOICES = "invoices";
    private static final int PARTITIONS = 6;
    private static final Map<String, Channels> CHANNELS = Map.of(
            "orders", new Channels(List.of(TOPIC), Map.of(INVOICES, INVOICES, "orders-in", TOPIC)),
            "billing", new Channels(List.of(INVOICES), Map.of(TOPIC, TOPIC)));

    private final ConsoleTour console = new ConsoleTour();
    private final Path directory;
    private final Archives archives;
    private final int port;
    private final Database database;
    private final Relay relay;
    private final Progress progress;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Database.Running orderData;
    private Database.Running billingData;
    private BrokerKind brokerKind;
    private Broker broker;
    private Service orders;
    private Service billing;

    /**
     * The applications.
     *
     * @param orders takes orders
     * @param billing bills them
     * @param adapter the resource adapter, for {@link Relay#CDC}
     */
    record Archives(Path orders, Path billing, Path adapter) {}

    Servers(Path directory, Archives archives, int port, Database database, Relay relay, Progress progress) {
        this.directory = directory;
        this.archives = archives;
        this.port = port;
        this.database = database;
        this.relay = relay;
        this.progress = progress;
    }

    void start(BrokerKind kind) {
        brokerKind = kind;
        progress.say("Logs: " + directory);
        Parallel.run(this::startDatabases, this::startBroker);
        progress.step("Payara Micro twice, with the orders and the billing service", () -> {
            orders = begin("orders", archives.orders(), port, "customers/nobody", orderData);
            billing = begin("billing", archives.billing(), 0, "customers/nobody/invoices", billingData);
            orders.awaitReady();
            return billing.awaitReady();
        });
    }

    private void startDatabases() {
        Function<String, Database.Running> databases =
                progress.step("database " + database, () -> database.start(directory, this::opened));
        orderData = withTables(databases.apply("orders"));
        billingData = withTables(databases.apply("billing"));
    }

    private void startBroker() {
        broker = progress.step(
                brokerKind.product(),
                () -> brokerKind.start(new BrokerOptions(directory, PARTITIONS, false, List.of())));
        opened(broker);
        CHANNELS.values().forEach(broker::create);
    }

    private Database.Running withTables(Database.Running data) {
        database.outboxTables().forEach(script -> script.run(data.source()));
        return data;
    }

    private Service begin(String name, Path war, int itsPort, String probe, Database.Running data) {
        Service.Application application = new Service.Application(
                name,
                relay.war(brokerKind.withConnector(war, directory), directory),
                itsPort,
                probe,
                relay.resource(archives.adapter(), data));
        Service service = Service.start(
                application,
                directory,
                data,
                console.withLogin(
                        broker.properties(CHANNELS.get(name), broker.process().port())),
                this::showStage);
        opened(service);
        return service;
    }

    ConsoleTour console() {
        return console;
    }

    URI api() {
        return orders.api();
    }

    MessageReader orderEvents() {
        return broker.reader(List.of(TOPIC));
    }

    /** Where the invoices are. */
    DataSource billingData() {
        return billingData.source();
    }

    /** Kills both services with SIGKILL and starts them again; returns when both applications answer. */
    void crashServices() {
        orders.kill();
        billing.kill();
        progress.step("both services again, after SIGKILL", () -> {
            orders.restart();
            billing.restart();
            orders.awaitReady();
            return billing.awaitReady();
        });
    }

    String instructions() {
        return """

                The orders service   %1$s
                The billing service  %2$s
                Their databases      %3$s
                                     %4$s
                Their topics         %5$s and %6$s, %7$s at 127.0.0.1:%8$s

                Try, in another terminal:

                  curl -i %1$s/orders -H 'Content-Type: application/json' -d '{"customer":"alice","total":42.50}'
                  curl %2$s/customers/alice/invoices
                  curl %1$s/customers/alice
                  curl -X POST %1$s/orders/<the id from the first response>/payment
                  curl -X DELETE %1$s/orders/<the id from the first response>

                An order that is not paid within 30 minutes is cancelled.

                Ctrl-C stops everything.""".formatted(
                        address(orders),
                        address(billing),
                        orderData.description(),
                        billingData.description(),
                        TOPIC,
                        INVOICES,
                        brokerKind.product(),
                        broker.process().port());
    }

    private static String address(Service service) {
        return "http://localhost:" + service.api().getPort() + "/api";
    }

    /** Stops everything, the last started first. */
    @Override
    public void close() {
        while (true) {
            AutoCloseable next = next();
            if (next == null) {
                return;
            }
            try {
                next.close();
            } catch (Exception e) {
                progress.say("demo: " + next.getClass().getSimpleName() + " did not stop: " + e);
            }
        }
    }

    private void showStage(String line) {
        int bundle = line.indexOf("Payara Micro ");
        if (bundle >= 0 && line.contains("ready in")) {
            progress.say("    " + line.substring(bundle).strip());
        }
    }

    private synchronized void opened(AutoCloseable resource) {
        opened.push(resource);
    }

    private synchronized AutoCloseable next() {
        return opened.poll();
    }
}
