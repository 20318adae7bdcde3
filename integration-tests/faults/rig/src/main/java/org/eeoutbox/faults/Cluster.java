package org.eeoutbox.faults;

import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.TcpProxy;
import org.eeoutbox.lab.brokers.Broker;
import org.eeoutbox.lab.brokers.BrokerKind;
import org.eeoutbox.lab.brokers.BrokerOptions;
import org.eeoutbox.lab.brokers.Channels;

/**
 * The database, the broker, the nodes, and the network between them. One thread starts and stops it; each part is used
 * by one thread at a time.
 */
final class Cluster implements AutoCloseable {

    private static final int PARTITIONS = 3;
    private static final List<String> TOPICS = List.of(Workload.LEDGER, Workload.NOTES, Workload.COPIES);

    private final Path directory;
    private final Application application;
    private final int size;
    private final boolean chained;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<Node> nodes = new ArrayList<>();
    private DatabaseServer database;
    private final Map<String, String> connectors = new HashMap<>();
    private Broker broker;
    private Consumers consumers = Consumers.NONE;
    private Downstream downstream;

    /**
     * A cluster that does not run yet.
     *
     * @param directory for all its files
     * @param application what the nodes run
     * @param size how many nodes
     * @param chained whether the nodes also consume what they publish
     */
    Cluster(Path directory, Application application, int size, boolean chained) {
        this.directory = directory;
        this.application = application;
        this.size = size;
        this.chained = chained;
    }

    /** Replaces the broker's usual connector, for publishing and for the misbehaving consumers. Call it after {@link #consumeWith}. */
    void useConnector(String connector) {
        if (consumers.areDeployed()) {
            connectors.put("mp.messaging.incoming." + Consumers.LOOPBACK + ".connector", connector);
        }
        TOPICS.forEach(topic -> connectors.put("mp.messaging.outgoing." + topic + ".connector", connector));
    }

    /** Configures the misbehaving consumers that the application contains. Call it before {@link #start}. */
    void consumeWith(Consumers settings) {
        consumers = settings;
    }

    /** Starts without a broker. */
    void startLocal(DatabaseProduct product) throws SQLException {
        Map<String, String> properties = prepare(product);
        for (int i = 1; i <= size; i++) {
            addNode(i, null).start(properties);
        }
        nodes.forEach(Node::awaitReady);
    }

    void start(DatabaseProduct product, BrokerKind kind) throws SQLException {
        Map<String, String> common = new HashMap<>(prepare(product));
        List<TcpProxy> ways = new ArrayList<>();
        BrokerOptions.ProxyStarter startProxy = port -> {
            TcpProxy proxy = opened(new TcpProxy(port));
            ways.add(proxy);
            return proxy.port();
        };
        broker = opened(
                kind.start(new BrokerOptions(directory, PARTITIONS, true, Collections.nCopies(size, startProxy))));
        // Only SmallRye's Kafka connector can pass a ConsumerRecord.
        String consumer = kind == BrokerKind.KAFKA ? "entries" : "typed-entries";
        Map<String, String> incoming = new HashMap<>(chained ? Map.of(consumer, Workload.LEDGER) : Map.of());
        if (chained && kind != BrokerKind.KAFKA) {
            common.put("outbox.consumer." + consumer + ".concurrency", Consumers.OTHER_CONCURRENCY);
        }
        if (consumers.areDeployed()) {
            incoming.put(Consumers.LOOPBACK, Workload.LEDGER);
            common.putAll(Consumers.connectorProperties(kind));
        }
        Channels channels = new Channels(TOPICS, incoming);
        broker.create(channels);
        for (int i = 1; i <= size; i++) {
            addNode(i, ways.get(i - 1));
        }
        for (Node node : nodes) {
            Map<String, String> properties =
                    new HashMap<>(broker.properties(channels, node.broker().port()));
            properties.put("mp.messaging.incoming." + consumer + ".enabled", Boolean.toString(chained));
            properties.putAll(common);
            properties.putAll(connectors);
            node.start(properties);
        }
        nodes.forEach(Node::awaitReady);
    }

    /** Starts the database and what the consumers need, and returns the consumers' system properties. */
    private Map<String, String> prepare(DatabaseProduct product) throws SQLException {
        database = opened(startDatabase(product));
        accounts().createOwner();
        DataSource owner = accounts().of(Accounts.OWNER);
        new Schema(owner, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
        new Tables(owner).create();
        if (consumers.areDeployed()) {
            new EffectTable(owner).create();
        }
        if (hasParkingOutages()) {
            ParkingOutages.install(owner);
        }
        accounts().createUsers();
        if (!consumers.areDeployed()) {
            return Map.of();
        }
        downstream = opened(new Downstream());
        return consumers.properties(downstream.port());
    }

    private Node addNode(int number, TcpProxy toBroker) {
        TcpProxy toDatabase = opened(new TcpProxy(database.port()));
        Node node = opened(
                new Node(number, directory.resolve("node-" + number), application, database, toDatabase, toBroker));
        nodes.add(node);
        return node;
    }

    private DatabaseServer startDatabase(DatabaseProduct product) {
        Path data = directory.resolve(product.id());
        return switch (product) {
            case POSTGRESQL ->
                Postgres.builder()
                        .dataDirectory(data)
                        .config("wal_level", "logical")
                        .start();
            case MARIADB -> MariaDb.startIn(data);
            case MYSQL -> MySql.startIn(data);
        };
    }

    boolean isChained() {
        return chained;
    }

    Consumers consumers() {
        return consumers;
    }

    Downstream downstream() {
        return downstream;
    }

    boolean hasParkingOutages() {
        return consumers.parkEvents() && database.product() == DatabaseProduct.POSTGRESQL;
    }

    Accounts accounts() {
        return new Accounts(database);
    }

    /** The superuser's, for checks and faults. The outbox's own code runs as one of the {@link #accounts}. */
    DataSource dataSource() {
        return database.dataSource();
    }

    DatabaseServer database() {
        return database;
    }

    Broker broker() {
        return broker;
    }

    /** A node by its number, the first of which is 1. */
    Node node(int number) {
        return nodes.get(number - 1);
    }

    List<Node> nodes() {
        return nodes;
    }

    List<URI> addresses() {
        return nodes.stream().map(Node::postings).toList();
    }

    TopicReader reader() {
        return new TopicReader(broker == null ? new NoMessages() : broker.reader(TOPICS));
    }

    /** Stops everything, the last started first. */
    @Override
    public void close() {
        while (true) {
            AutoCloseable next;
            synchronized (opened) {
                next = opened.poll();
            }
            if (next == null) {
                return;
            }
            try {
                next.close();
            } catch (Exception e) {
                System.err.println("faults: " + next.getClass().getSimpleName() + " did not stop: " + e);
            }
        }
    }

    private <T extends AutoCloseable> T opened(T resource) {
        synchronized (opened) {
            opened.push(resource);
        }
        return resource;
    }
}
