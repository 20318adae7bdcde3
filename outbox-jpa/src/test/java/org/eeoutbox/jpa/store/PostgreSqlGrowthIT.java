package org.eeoutbox.jpa.store;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.junit.jupiter.api.AutoClose;

class PostgreSqlGrowthIT extends GrowthContract {

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.start("autovacuum=off");

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    /** A server process reports its statistics before it leaves pg_stat_activity. */
    @Override
    long rowsRead() {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .until(() ->
                        number("SELECT COUNT(*) FROM pg_stat_activity WHERE backend_type = 'client backend'") == 1);
        return number("SELECT (SELECT SUM(seq_tup_read) FROM pg_stat_user_tables)"
                + " + (SELECT SUM(idx_scan + idx_tup_read) FROM pg_stat_user_indexes)");
    }

    private static long number(String query) {
        return Long.parseLong(DatabaseServer.strings(SERVER.superuser(), query).get(0));
    }

    @Override
    String randomId(Dialect dialect) {
        return "gen_random_uuid()";
    }

    @Override
    void analyze(String table) {
        DatabaseServer.execute(SERVER.superuser(), "VACUUM ANALYZE " + table);
    }
}
