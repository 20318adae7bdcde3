package org.eeoutbox.bench.contenders;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.NullMarked;

/**
 * The indexing that EE Outbox defers. A relay that keeps up a rate indexes as many earlier rows as it publishes new ones, so
 * a copy of the backlog stands in for the previous partition of the history. It has tables of its own, which the relay ignores.
 */
@NullMarked
final class PreviousPartition implements Contender.DeferredWork {

    private final Database database;
    private final JdbcConnectionPool pool;
    private final DeferredIndexing indexing;

    PreviousPartition(Database database) throws SQLException {
        this.database = database;
        pool = database.pool();
        indexing = new DeferredIndexing(pool, new Schema(pool, Schema.Mode.CREATE, new TableNames(null, "previous_")));
        // On the pooled connection, which a relay would have used for these rows too.
        try (Connection connection = pool.getConnection()) {
            Sql sql = Sql.verbatim(connection);
            sql.execute("CREATE TABLE previous_rows PARTITION OF previous_published"
                    + " FOR VALUES FROM (now()) TO (now() + interval '1 day') WITH (autovacuum_enabled = off)");
            sql.execute("INSERT INTO previous_rows (" + EventColumns.ALL + ", published_at) SELECT " + EventColumns.ALL
                    + ", now() FROM outbox_event");
        }
        database.execute("CHECKPOINT");
    }

    @Override
    public void run() throws SQLException {
        indexing.finish();
    }

    /** Fails if the work was not done, since the drain would then seem faster than it is. */
    @Override
    public void close() throws SQLException {
        pool.dispose();
        String indexes = database.text(
                "SELECT COUNT(*) FROM pg_indexes WHERE tablename = 'previous_rows' AND indexdef LIKE '%btree%'");
        database.execute("DROP TABLE previous_rows");
        if (!indexes.equals("2")) {
            throw new IllegalStateException("The previous partition has " + indexes + " B-trees instead of 2.");
        }
    }
}
