package org.eeoutbox.bench.contenders;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** What PostgreSQL has counted in a database; asked from another one, so that the question does not count. */
public final class Statistics {

    private static final String OF =
            " FROM pg_stat_statements s JOIN pg_database d ON d.oid = s.dbid WHERE d.datname = ?";

    /** Whatever reads the events that may leave: claims, and looks for work. */
    private static final String READS = " AND s.query ILIKE '%outbox_event%' AND s.query ILIKE '%select%'"
            + " AND s.query !~* '(insert +into|delete +from|update) +outbox_event'";

    private static final Pattern CHANGE = Pattern.compile("(INSERT INTO|DELETE FROM|UPDATE) \"?[a-z]\\w*\"?");
    private static final Pattern READ = Pattern.compile("FROM \"?([a-z]\\w*)");

    private final DataSource source;
    private final String database;

    /**
     * Counts from the next {@link #reset} on.
     *
     * @param source another database of the same server
     * @param database the one that is asked about
     */
    Statistics(DataSource source, String database) throws SQLException {
        this.source = source;
        this.database = database;
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE EXTENSION IF NOT EXISTS pg_stat_statements");
        }
    }

    public void reset() throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_stat_statements_reset()");
        }
    }

    /** Statements since the last reset, BEGIN and COMMIT included. */
    public double statements() throws SQLException {
        return number("SELECT COALESCE(SUM(s.calls), 0)" + OF);
    }

    public double meanReadMillis() throws SQLException {
        return number("SELECT SUM(s.total_exec_time) / SUM(s.calls)" + OF + READS);
    }

    public double longestReadMillis() throws SQLException {
        return number("SELECT MAX(s.max_exec_time)" + OF + READS);
    }

    /** The microseconds that each kind of statement took since the last reset. */
    public Map<String, Double> micros() throws SQLException {
        Map<String, Double> times = new HashMap<>();
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement("SELECT s.query, s.total_exec_time" + OF)) {
            statement.setString(1, database);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    times.merge(kind(rows.getString(1)), 1_000 * rows.getDouble(2), Double::sum);
                }
            }
        }
        return times;
    }

    /** What a statement changes; of one that changes nothing, what it reads. */
    static String kind(String statement) {
        String query = statement.replaceAll("\"?public\"?\\.", "");
        String changes = CHANGE.matcher(query)
                .results()
                .map(change -> change.group().replace("\"", ""))
                .collect(Collectors.joining(", "));
        Matcher read = READ.matcher(query);
        return !changes.isEmpty() ? changes : read.find() ? "SELECT FROM " + read.group(1) : query.split(" ")[0];
    }

    private double number(String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, database);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getDouble(1);
            }
        }
    }
}
