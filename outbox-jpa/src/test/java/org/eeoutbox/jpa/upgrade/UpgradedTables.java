package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.PublishedArchive;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;

/** Migrates a release's data, and opens it with today's store and operations. */
abstract class UpgradedTables {

    static final int SHARDS = 8;
    static final String TEXT = "é 漢 🎉";
    static final Intent INTENT = Intent.because("upgrade");
    private static final OutboxStore.Limits LIMITS = new OutboxStore.Limits(100, 1_000_000, Duration.ofMinutes(1));

    final String product;
    DataSource database;
    Connection connection;
    Connection application;
    Schema schema;
    OutboxStore store;
    OutboxOperations operations;

    UpgradedTables(String product) {
        this.product = product;
    }

    /** Connects as the schema's owner. */
    abstract DataSource emptyDatabase() throws SQLException;

    /** Connects with roles of roles.sql, if the database has them. */
    DataSource as(String... roles) {
        return database;
    }

    /** Sets up the restored tables as the release has left them in production. */
    void grantRoles() {
        as("outbox_relay");
    }

    /** Loads a recording and migrates it. */
    ReleasedData restore(Release release, String subject) throws IOException, SQLException {
        ReleasedData data = load(new Dump(release, subject));
        migrate();
        return data;
    }

    /** Fills the tables of the dump's schema version. */
    ReleasedData load(Dump dump) throws IOException, SQLException {
        ReleasedData data = new ReleasedData(dump, product);
        database = emptyDatabase();
        connection = database.getConnection();
        data.restore(connection);
        if (hasRoles(dump.schemaVersion())) {
            grantRoles();
        }
        return data;
    }

    /** The SQL of the roles needs a table of version 2. */
    static boolean hasRoles(int schemaVersion) {
        return schemaVersion >= 2;
    }

    Scripts scripts() throws SQLException {
        return new Scripts(Dialect.of(connection), TableNames.DEFAULT);
    }

    /** Migrates the tables as their owner, and opens them with the roles. */
    void migrate() throws SQLException {
        boolean hadRoles = hasRoles(scripts().installed(connection));
        new Schema(database, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
        assertThat(scripts().installed(connection)).isEqualTo(scripts().latest());
        if (!hadRoles) {
            grantRoles();
        }
        application = as("outbox_application").getConnection();
        schema = new Schema(as("outbox_application"), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        store = new JdbcOutboxStore(as("outbox_relay"), schema, SHARDS, true);
        operations = new OperationsDatabase(as("outbox_operator", "outbox_eraser"), schema).as("operator");
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
        if (application != null) {
            application.close();
        }
    }

    /** Claims and acks, as a relay does, until no shard has work. */
    List<OutboxEvent> publish(Set<String> channels) {
        store.open(channels);
        List<OutboxEvent> published = new ArrayList<>();
        for (int round = 0; !store.pending(channels).isEmpty(); round++) {
            assertThat(round).as("rounds of claims").isLessThan(20);
            for (ShardId shard : store.pending(channels)) {
                try (OutboxStore.Claim claim = store.claim(shard, LIMITS).orElseThrow()) {
                    for (OutboxStore.Claimed claimed : claim.events()) {
                        assertThat(claimed.fault()).isEmpty();
                        published.add(claimed.event());
                    }
                    claim.settle(OutboxStore.Outcome.published(claim.events()));
                }
            }
        }
        return published;
    }

    /** The release encrypted with k1. */
    static AesGcmProtector rotatedKeys() {
        return AesGcmProtector.of(new SmallRyeConfigBuilder()
                        .withDefaultValue(
                                AesGcmProtector.KEYS_KEY, "k2:Dw4NDAsKCQgHBgUEAwIBAA==,k1:AAECAwQFBgcICQoLDA0ODw==")
                        .build())
                .orElseThrow();
    }

    OutboxInspection inspection() {
        return new OperationsDatabase(as("outbox_operator"), schema).inspectAs("operator");
    }

    void republishQuarantine() {
        operations.republish(EventCriteria.in(EventState.QUARANTINED), INTENT, progress -> {});
    }

    List<EventInfo> find(EventState state) {
        return operations.find(EventCriteria.in(state), 100, Optional.empty()).events();
    }

    /** Runs retention with one period for all tables, and returns what it has archived. */
    List<OutboxEvent> retain(Duration period) {
        List<OutboxEvent> archived = new ArrayList<>();
        PublishedArchive archive = events -> events.forEach(published -> archived.add(published.event()));
        new Retention(
                        as("outbox_relay"),
                        schema,
                        new RetentionPeriods(period, period, period),
                        List.of(archive),
                        System::nanoTime)
                .run();
        return archived;
    }

    long count(String table) {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM outbox_" + table)) {
            row.next();
            return row.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
