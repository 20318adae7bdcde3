package org.eeoutbox.jpa.db.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;

/** Runs the scripts on tables that have several owners: the history is the relay's role's, and a partition may be its user's. */
final class Upgrade {

    private static final Pattern RELATION = Pattern.compile("outbox_\\w+");

    private static final String SMALL_PARTITIONS = "AND pg_relation_size(inhrelid) < 32000000 LOOP";

    private static final String FOREIGN_OWNER = "SELECT CAST(relowner AS regrole) FROM pg_class"
            + " WHERE oid = to_regclass(?) AND relkind IN ('r', 'p') AND NOT pg_has_role(relowner, 'USAGE')";

    private Upgrade() {}

    static void prepare(Connection connection, Scripts scripts, int first) throws SQLException {
        Sql sql = Sql.verbatim(connection);
        requireOwnership(sql, scripts.names(), changedRelations(scripts, first));
        // Version 4 waits for the history's readers. It must not do so while it holds earlier versions' locks, which
        // block capture.
        if (first < 4 && !connection.getAutoCommit()) {
            sql.execute(scripts.names().in("LOCK TABLE outbox_published IN ACCESS EXCLUSIVE MODE"));
        }
    }

    /** Version 4 indexes small partitions, which only their owner may do. {@link HistoryIndexes} does the rest. */
    static String forOwnPartitions(String statement) {
        return statement.replace(
                SMALL_PARTITIONS,
                "AND pg_has_role((SELECT relowner FROM pg_class WHERE oid = inhrelid), ''USAGE'') " + SMALL_PARTITIONS);
    }

    private static Set<String> changedRelations(Scripts scripts, int first) {
        Set<String> relations = new TreeSet<>();
        for (int version = first; version <= scripts.latest(); version++) {
            scripts.source("v" + version)
                    .orElseThrow()
                    .lines()
                    .filter(line -> !line.startsWith("--") && !line.startsWith("INSERT "))
                    .flatMap(line -> RELATION.matcher(line).results())
                    .forEach(name -> relations.add(name.group()));
        }
        return relations;
    }

    private static void requireOwnership(Sql sql, Names names, Set<String> relations) throws SQLException {
        List<String> tables = new ArrayList<>();
        Set<String> owners = new TreeSet<>();
        for (String relation : relations) {
            for (String owner : sql.strings(FOREIGN_OWNER, names.in(relation))) {
                tables.add(names.in(relation));
                owners.add(owner);
            }
        }
        if (!tables.isEmpty()) {
            String user = sql.strings("SELECT quote_ident(current_user)").get(0);
            List<String> migrator = sql.strings(FOREIGN_OWNER, names.in("outbox_schema"));
            String fix = migrator.isEmpty()
                    ? "Have an administrator run: GRANT " + String.join(", ", owners) + " TO " + user
                    : "Run the migration as " + migrator.get(0);
            throw new SQLException(
                    "The user " + user + " does not own " + String.join(", ", tables) + ". " + fix, "42501");
        }
    }
}
