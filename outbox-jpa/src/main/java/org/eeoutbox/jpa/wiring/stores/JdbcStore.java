package org.eeoutbox.jpa.wiring.stores;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ReportWriter;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.jpa.operations.OperatedStore;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RuleTable;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.backlog.JdbcBacklog;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory;
import org.eeoutbox.jpa.store.presence.JdbcReportWriter;
import org.eeoutbox.jpa.store.presence.ReportTable;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.jpa.store.rollout.UnservedChannels;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.OutboxStore;

/**
 * The outbox tables behind one data source. Its parts are created at their first use, since capture needs the schema
 * before a server has bound the JNDI names that the others depend on. Thread-safe.
 */
public class JdbcStore implements OperatedStore {

    /** What all stores of a deployment have in common. */
    record Shared(StoreSettings settings, Supplier<Application> application, ParkingFactory parking) {}

    private final String name;
    private final StoreSettings settings;
    private final Schema schema;
    private final DataSource dataSource;
    private final Lazy<DataSource> relaySource;
    private final Lazy<Registration> registration;
    private final Lazy<OutboxStore> outbox;
    private final Lazy<Backlog> backlog;
    private final Lazy<UnservedChannels> unserved;
    private final Lazy<Housekeeping> housekeeping;
    private final Lazy<Parking> parking;
    private final Lazy<OperationsDatabase> operations;

    /**
     * A store that has not touched its database yet.
     *
     * @param ownRelaySource another data source for local transactions, if there is one
     */
    JdbcStore(String name, Schema schema, Supplier<Optional<DataSource>> ownRelaySource, Shared shared) {
        StoreSettings settings = shared.settings();
        DataSource dataSource = schema.dataSource();
        Lazy<DataSource> relay = new Lazy<>(() -> ownRelaySource.get().orElse(dataSource));
        Lazy<Registration> registration =
                new Lazy<>(() -> new Registration(shared.application().get(), Optional.of(dataSource), schema));
        boolean history = !settings.retention().published().isZero();
        this.name = name;
        this.settings = settings;
        this.schema = schema;
        this.dataSource = dataSource;
        this.relaySource = relay;
        this.registration = registration;
        this.outbox = new Lazy<>(() -> new JdbcOutboxStore(
                TimedSource.forRelay(relay.get()),
                schema,
                settings.shards(),
                (sql, channel) -> history || RuleTable.hasHistory(sql, channel)));
        this.backlog = new Lazy<>(() -> new JdbcBacklog(TimedSource.forRelay(relay.get()), schema, settings.shards()));
        this.unserved = new Lazy<>(() -> new UnservedChannels(name, relayRunner(), backlog()));
        this.housekeeping = new Lazy<>(() ->
                new Retention(TimedSource.forRetention(relay.get()), schema, registration.get(), System::nanoTime));
        this.parking =
                new Lazy<>(() -> shared.parking().create(TimedSource.forRelay(relay.get()), schema, settings.shards()));
        this.operations = new Lazy<>(() -> new OperationsDatabase(relay.get(), schema));
    }

    @Override
    public String name() {
        return name;
    }

    /** What is known of the tables. */
    public Schema schema() {
        return schema;
    }

    /** The data source whose user may read and change all the event tables. */
    public DataSource relaySource() {
        return relaySource.get();
    }

    Registration registration() {
        return registration.get();
    }

    @Override
    public OutboxStore outbox() {
        return outbox.get();
    }

    @Override
    public Backlog backlog() {
        return backlog.get();
    }

    @Override
    public Housekeeping housekeeping() {
        return housekeeping.get();
    }

    @Override
    public Parking parking() {
        return parking.get();
    }

    @Override
    public OperationsDatabase operations() {
        return operations.get();
    }

    @Override
    public void check() {
        check(() -> {});
    }

    /** Runs a further step as soon as the tables are known to fit. */
    final void check(Runnable withTables) {
        schema.requireShards(settings.channels(), settings.shards(), relaySource());
        withTables.run();
        if (!relaySource().equals(dataSource)) {
            schema.requireSame(relaySource());
        }
        registration().renew();
    }

    /** Whether capture and the inbox can use the schema without taking a connection of their own. */
    boolean isPrepared() {
        return schema.knownDialect().isPresent();
    }

    void prepare() {
        schema.dialect();
    }

    /** A tenant's connection has led to other tables, which may be because the store's data source was replaced. */
    public void suspectMove() {}

    @Override
    public final boolean hasTablesOf(Store other) {
        return equals(other) || (other instanceof JdbcStore jdbc && schema.isKnownToBe(jdbc.schema));
    }

    @Override
    public boolean isAvailable() {
        return schema.isAvailable();
    }

    @Override
    public long checkUnserved(Set<String> served, Duration validity) {
        return unserved.get().check(served, validity);
    }

    @Override
    public Optional<ReportWriter> newReportWriter() {
        return Optional.of(new JdbcReportWriter(relayRunner(), System::nanoTime));
    }

    @Override
    public List<ConsumerReport> missingConsumers() {
        return relayRunner()
                .read(
                        "Cannot read the nodes' reports",
                        sql -> new ConsumerDirectory(sql.withTimeout(ReportTable.TIMEOUT_SECONDS)).missing());
    }

    SqlRunner relayRunner() {
        return new SqlRunner(TimedSource.forRelay(relaySource()), schema::context);
    }
}
