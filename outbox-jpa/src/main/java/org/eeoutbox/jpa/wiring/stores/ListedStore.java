package org.eeoutbox.jpa.wiring.stores;

import static java.util.stream.Collectors.toMap;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.spi.Backlog;

/**
 * A store that the application's bean lists. It uses what is already known of the default store, and never waits for
 * that one's database. Thread-safe.
 */
final class ListedStore extends JdbcStore {

    private static final Backlog.Standing NOTHING = new Backlog.Standing(0, Optional.empty(), 0, 0, 0, false);

    private final ListedSource source;
    private final JdbcStore defaultStore;
    private volatile boolean checked;

    ListedStore(String name, ListedSource source, JdbcStore defaultStore, Shared shared) {
        super(name, schema(source, shared.settings()), Optional::empty, shared);
        this.source = source;
        this.defaultStore = defaultStore;
    }

    private static Schema schema(ListedSource source, StoreSettings settings) {
        Schema schema = new Schema(source, settings.schema(), settings.tables());
        schema.ignoreOtherSchemas();
        return schema;
    }

    ListedSource source() {
        return source;
    }

    @Override
    public void check() {
        requireSameDialect();
        super.check();
        checked = true;
    }

    /** Rejects another kind of database than the default store has, before any table is created. */
    private void requireSameDialect() {
        Optional<String> expected = defaultStore.schema().knownDialect().map(Dialect::name);
        if (expected.isEmpty()) {
            return;
        }
        try {
            String found = SqlRunner.withConnection(source, Dialect::of).name();
            if (!found.equals(expected.get())) {
                throw new OutboxConfigurationException("The store '" + name() + "' is a " + found + " database, but the"
                        + " persistence unit's is " + expected.get() + ". List only databases of that kind in"
                        + " Tenants.stores().");
            }
        } catch (SQLException e) {
            throw new OutboxStoreException(
                    "The outbox could not check the store '" + name() + "'" + SqlErrors.describe(e), e);
        }
    }

    @Override
    boolean isPrepared() {
        return checked && super.isPrepared();
    }

    @Override
    void prepare() {
        check();
    }

    @Override
    public void suspectMove() {
        if (!source.isAtFirstUrl()) {
            checked = false;
        }
    }

    /** If the tables are the default store's, that one counts their events, and this one is like a second node. */
    @Override
    public Backlog backlog() {
        Backlog tables = super.backlog();
        return new Backlog() {
            @Override
            public Map<String, Standing> read(Set<String> channels) {
                return hasTablesOf(defaultStore)
                        ? channels.stream().collect(toMap(channel -> channel, channel -> NOTHING))
                        : tables.read(channels);
            }

            @Override
            public Optional<Duration> untilDue(Set<String> channels) {
                return tables.untilDue(channels);
            }

            @Override
            public Map<String, Long> failing(Set<String> channels) {
                return tables.failing(channels);
            }

            @Override
            public Set<String> channels() {
                return tables.channels();
            }
        };
    }
}
