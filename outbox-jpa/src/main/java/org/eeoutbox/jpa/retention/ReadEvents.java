package org.eeoutbox.jpa.retention;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.relay.ExternalReader;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.store.Publishers;
import org.eeoutbox.jpa.store.Schema;

/** Hands the channels to an external reader, and removes the events that it has acked. Thread-safe. */
public final class ReadEvents implements ExternalReader {

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");

    private final MutexRunner transactions;
    private final Schema schema;
    private final Tables tables;
    private final ReaderSettings reader;
    private final LongSupplier nanoClock;
    private RetentionDialect.ReaderProgress progress;

    /**
     * What the reader reads.
     *
     * @param channels those of this application
     * @param shards into how many parts each is divided
     * @param history how long events are kept that were read; zero to delete them at once
     */
    public record Tables(Collection<String> channels, int shards, Duration history) {}

    /**
     * A reader whose log has not been looked at yet.
     *
     * @param dataSource where the tables are; its connections must allow local transactions
     * @param schema the check that they are there
     * @param tables what is in them
     * @param reader by what it reads
     * @param nanoClock a monotonic clock in nanoseconds
     */
    public ReadEvents(
            DataSource dataSource, Schema schema, Tables tables, ReaderSettings reader, LongSupplier nanoClock) {
        this.transactions = new MutexRunner(dataSource, schema, Mutex.CHANNELS);
        this.schema = schema;
        this.tables = tables;
        this.reader = reader;
        this.nanoClock = nanoClock;
    }

    @Override
    public synchronized void open() {
        boolean first = progress == null;
        RetentionDialect.ReaderProgress opened = first ? newProgress() : progress;
        try {
            progress = transactions.run(sql -> {
                if (!Publishers.requireReader(sql, tables.channels(), tables.shards())) {
                    opened.requireReady(sql, schema.names());
                }
                return opened;
            });
        } catch (SQLException e) {
            throw failed(e);
        }
        if (first && tables.history().isZero()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-133 'outbox.retention' is 0, so an event that the external reader skips is deleted and"
                            + " cannot be replayed. Kafka Connect skips rejected events with errors.tolerance=all."
                            + " Set a retention such as 7d.");
        }
    }

    private RetentionDialect.ReaderProgress newProgress() {
        boolean history = !tables.history().isZero();
        return schema.dialect()
                .readerProgress(
                        transactions,
                        reader.slot(),
                        reader.publication(),
                        sql -> history || RuleTable.hasExternalHistory(sql),
                        nanoClock)
                .orElseThrow(() -> new OutboxConfigurationException(
                        "'outbox.relay=external' works with PostgreSQL only, because it tracks the reader's "
                                + "replication slot. Use the outbox's own relay with this database."));
    }

    @Override
    public synchronized void follow() {
        if (progress == null) {
            open();
        }
        try {
            progress.follow();
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private static OutboxStoreException failed(SQLException e) {
        return new OutboxStoreException(
                "The outbox could not clean up the events of its external reader" + SqlErrors.describe(e), e);
    }
}
