package org.eeoutbox.tests.multinode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.jspecify.annotations.NullMarked;

/** Gives the nodes' user the right to analyze PostgreSQL's tables, or takes it away. */
@NullMarked
final class RelayRights {

    private RelayRights() {}

    static boolean canBeGranted(ProductionDatabase database) throws SQLException {
        return Integer.parseInt(database.strings("SHOW server_version_num").get(0)) >= 170_000;
    }

    /** Runs roles.sql, and on an older server makes the user the database's owner. */
    static void toAnalyze(ProductionDatabase database) throws SQLException {
        Scripts scripts = new Scripts(database.schema.dialect(), TableNames.DEFAULT);
        database.execute(
                scripts.source("roles").orElseThrow(),
                "ALTER DATABASE postgres OWNER TO " + (canBeGranted(database) ? "postgres" : "shop"));
    }

    static void ofRelease12(ProductionDatabase database) throws IOException, SQLException {
        database.execute(
                "ALTER DATABASE postgres OWNER TO postgres",
                "REVOKE ALL ON ALL TABLES IN SCHEMA public FROM outbox_relay",
                Files.readString(Path.of("../../../compatibility/data/release-12/postgresql-roles.sql")));
    }
}
