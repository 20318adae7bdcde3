package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.Migrations;

/**
 * The outbox tables of one database: finds its dialect and checks, once, that the tables fit this version of the
 * outbox. Safe for use by several threads.
 */
public final class Schema {

    /** What to do when tables are missing or of an older version. */
    public enum Mode {
        /** Refuse them. */
        VALIDATE,
        /** Make them, and their schema; for development only. */
        CREATE,
        /** Look again later: the application makes them when it starts. */
        AWAIT
    }

    /** What an event consists of, in each of the tables that it can be in, in the order of the scripts. */
    public static final String EVENT_COLUMNS = EventColumns.ALL;

    private static final int VALIDATION_SECONDS = 5;

    private final DataSource dataSource;
    private final Set<DataSource> same =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
    private final Mode mode;
    private final TableNames names;
    private final Optional<Runnable> generation;
    private volatile Dialect dialect;
    private volatile Origin origin;
    private volatile TableRouting routing;
    private volatile CaptureTarget target;
    private volatile boolean ignoresOtherSchemas;

    /** What the tables are compared with, as soon as the database answers. */
    private Set<String> channels = Set.of();

    private int shards;
    private DataSource relay;

    /**
     * A schema that has not been looked at yet.
     *
     * @param dataSource the database
     * @param mode what to do when tables are missing
     * @param names what the tables are called
     */
    public Schema(DataSource dataSource, Mode mode, TableNames names) {
        this(dataSource, mode, names, Optional.empty());
    }

    /**
     * The same for a persistence unit that may generate tables.
     *
     * @param generation present if it does; makes the provider do so now, unless it already has
     */
    public Schema(DataSource dataSource, Mode mode, TableNames names, Optional<Runnable> generation) {
        this.generation = generation;
        this.dataSource = dataSource;
        this.mode = mode;
        this.names = names;
    }

    /** The data source whose tables these are. */
    public DataSource dataSource() {
        return dataSource;
    }

    /**
     * What the tables are called.
     *
     * @return always the same
     */
    public TableNames names() {
        return names;
    }

    /**
     * A statement as the database understands it, with the names in it.
     *
     * @param sql as it is written for all databases, with the names of the scripts
     * @return the text to prepare
     * @throws OutboxConfigurationException as {@link #dialect()}
     */
    public String text(String sql) {
        return dialect().text(names, sql);
    }

    /**
     * The dialect of the database, after the tables have been found fit. Takes a connection at the first call only.
     *
     * @return the dialect
     * @throws OutboxConfigurationException if a table or index is missing, the tables are of an older version, or the
     *     database is not supported
     * @throws OutboxStoreException if the database cannot be reached
     */
    public Dialect dialect() {
        Dialect found = dialect;
        return found == null ? check() : found;
    }

    /** The dialect if the tables have been found fit. Never waits. */
    public Optional<Dialect> knownDialect() {
        return Optional.ofNullable(dialect);
    }

    /** Whether both have been checked, and have turned out to be the same tables. Never waits. */
    public boolean isKnownToBe(Schema other) {
        return target != null && other.target != null && target.isSameAs(other.target);
    }

    /** From the next check on, capture stays with these tables whatever other schemas hold: those are other stores. */
    public void ignoreOtherSchemas() {
        ignoresOtherSchemas = true;
    }

    /** Once: what another thread has just made may be part of its transaction, and not be seen here yet. */
    private synchronized Dialect check() {
        return dialect == null ? look() : dialect;
    }

    private Dialect look() {
        generation.ifPresent(Runnable::run);
        return withConnection(dataSource, connection -> {
            Dialect candidate = Dialect.of(connection);
            Migrations migrations = new Migrations(connection, candidate, names);
            if (generation.isPresent()) {
                migrations.undoGeneration();
            }
            Optional<String> problem = mode == Mode.CREATE
                    ? migrations.createAtStartup(otherwise())
                    : migrations.check(false, otherwise());
            if (problem.isPresent()) {
                throw mode == Mode.AWAIT
                        ? new OutboxStoreException(problem.get())
                        : new OutboxConfigurationException(problem.get());
            }
            routing = TableRouting.of(connection, candidate, names, ignoresOtherSchemas ? Set.of() : channels);
            origin = Origin.of(connection, candidate, names);
            target = new CaptureTarget(connection, candidate, routing.captureNames());
            compareShards(connection);
            dialect = candidate;
            return candidate;
        });
    }

    /** The schema in which the tables were found at startup. */
    public String home() {
        dialect();
        return routing.home();
    }

    /** How statements reach the tables; throws as {@link #dialect()} does. */
    public SqlContext context() {
        dialect();
        return routing.relay();
    }

    /** The same for capture. */
    public SqlContext captureContext() {
        dialect();
        return routing.capture();
    }

    /** The tables in which capture's rows are expected. */
    public CaptureTarget captureTarget() {
        dialect();
        return target;
    }

    /** The same as {@link #context()} for the inbox. */
    public SqlContext inboxContext() {
        dialect();
        return routing.inbox();
    }

    /** The same for the relay's data source, which is checked once by {@link #requireSame}. */
    public SqlContext context(DataSource another) {
        DataSource pool = TimedSource.poolOf(another);
        if (pool != dataSource && !same.contains(pool)) {
            requireSame(another);
            same.add(pool);
        }
        return context();
    }

    /** Runs work on these tables through a data source, which {@link #requireSame} checks before its first use. */
    public SqlRunner runner(DataSource pool) {
        return new SqlRunner(pool, () -> context(pool));
    }

    /**
     * Checks that another data source leads to the same tables.
     *
     * @param another the relay's data source
     * @throws OutboxConfigurationException if it does not, or {@link #dialect()} throws it
     * @throws OutboxStoreException if one of the databases cannot be reached
     */
    public void requireSame(DataSource another) {
        dialect();
        withConnection(another, connection -> {
            origin.requireSame(connection);
            return true;
        });
    }

    private String otherwise() {
        return mode == Mode.AWAIT
                ? ". The outbox waits for the migration (outbox.schema=await)."
                : ", or set outbox.schema=create for development. If the application migrates at startup, set"
                        + " outbox.schema=await.";
    }

    /**
     * Checks that events go into as many parts as the relays look into; if the database cannot be reached, as soon as it
     * can be. The number of a channel that is drained and paused is changed.
     *
     * @param channels the channels that events may go to; those that no relay has served yet may have any number
     * @param shards the number of parts of each
     * @param relay the relay's data source: the application may not be allowed to change the number
     * @throws OutboxConfigurationException if a channel has another number and events, or is not paused
     * @throws OutboxStoreException if the database cannot be reached
     */
    public synchronized void requireShards(Collection<String> channels, int shards, DataSource relay) {
        this.channels = new TreeSet<>(channels);
        this.shards = shards;
        this.relay = relay;
        try {
            // Who knows the dialect goes on meanwhile: it may have the connection that this needs.
            look();
        } catch (RuntimeException e) {
            dialect = null;
            throw e;
        }
    }

    /** Changes no number as part of an application's transaction, which may be rolled back; a relay will do it. */
    private void compareShards(Connection connection) throws SQLException {
        for (String channel : channels) {
            int there = ShardNumbers.of(routing.relay().on(connection), channel, shards);
            if (there != shards) {
                SqlRunner.withConnection(relay, allowed -> {
                    origin.requireSame(allowed);
                    if (!allowed.getAutoCommit()) {
                        throw ShardNumbers.refusal(channel, there, shards);
                    }
                    ShardNumbers.require(routing.relay().on(allowed), channel, shards);
                    return true;
                });
            }
        }
    }

    /**
     * Looks at how the connections of the data source, and those of the relay's own, are set up.
     *
     * @return what should be changed, and why; empty if nothing
     * @throws OutboxConfigurationException as {@link #dialect()}
     * @throws OutboxStoreException if the database cannot be reached
     */
    public Optional<String> advice() {
        Dialect found = dialect();
        List<String> advice = new ArrayList<>();
        withConnection(dataSource, connection -> {
            found.advice(connection).ifPresent(advice::add);

            return true;
        });
        separateRelay()
                .flatMap(pool -> withConnection(pool, found::encodingProblem))
                .ifPresent(problem -> advice.add("The relay's connections " + problem));
        return advice.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", advice));
    }

    private synchronized Optional<DataSource> separateRelay() {
        return Optional.ofNullable(relay).filter(pool -> TimedSource.poolOf(pool) != TimedSource.poolOf(dataSource));
    }

    /** Whether the data source supplies a connection that works and can write. Blocks while its pool is exhausted. */
    public boolean isAvailable() {
        try {
            return runner(dataSource)
                    .read(sql -> sql.connection().isValid(VALIDATION_SECONDS)
                            && !dialect().isReadOnly(sql));
        } catch (SQLException | RuntimeException e) {
            return false;
        }
    }

    private static <T> T withConnection(DataSource pool, SqlRunner.ConnectionWork<T> work) {
        try {
            return SqlRunner.withConnection(pool, work);
        } catch (SQLException e) {
            throw new OutboxStoreException("The outbox could not check its tables" + SqlErrors.describe(e), e);
        }
    }
}
