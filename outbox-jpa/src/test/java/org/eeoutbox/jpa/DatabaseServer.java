package org.eeoutbox.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.OlderRoles;

/**
 * A database that is set up as docs/guide/08-production.md says: the tables' owner is no superuser, everybody else has only the
 * roles of roles.sql, and connections have a read timeout. Data sources are unpooled by default.
 */
public interface DatabaseServer extends AutoCloseable {

    /** Long enough for a busy machine. A test of the timeout itself asks for a shorter one. */
    Duration READ_TIMEOUT = Duration.ofSeconds(60);

    /** For what only an administrator can do or see. It has no read timeout. */
    DataSource superuser();

    /** The owner of the schema, who migrates it. */
    DataSource owner(Duration readTimeout);

    default DataSource owner() {
        return owner(READ_TIMEOUT);
    }

    /** Connects as a user who has these roles and nothing else. The tables must exist. */
    DataSource as(Duration readTimeout, String... roles);

    default DataSource as(String... roles) {
        return as(READ_TIMEOUT, roles);
    }

    /** Runs the scripts up to a schema version, as the owner. */
    default void install(int last) {
        try (Connection connection = owner().getConnection()) {
            Scripts scripts = new Scripts(Dialect.of(connection), TableNames.DEFAULT);
            for (int version = 1; version <= Math.min(last, scripts.latest()); version++) {
                for (String statement : scripts.statements(version)) {
                    Sql.verbatim(connection).execute(statement);
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs all scripts, as the owner. */
    default void install() {
        install(Integer.MAX_VALUE);
    }

    /** Drops all tables. */
    void reset();

    @Override
    void close();

    static void execute(DataSource source, String... statements) {
        try (Connection connection = source.getConnection()) {
            for (String statement : statements) {
                Sql.verbatim(connection).execute(statement);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The first column of a query. */
    static List<String> strings(DataSource source, String query) {
        try (Connection connection = source.getConnection()) {
            return Sql.verbatim(connection).strings(query);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The text of roles.sql for a database, without the grants on the tables that an older schema lacks. */
    static String roles(DataSource source) {
        try (Connection connection = source.getConnection()) {
            Scripts scripts = new Scripts(Dialect.of(connection), TableNames.DEFAULT);
            return OlderRoles.forVersion(scripts.source("roles").orElseThrow(), scripts.installed(connection));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
