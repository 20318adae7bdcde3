package org.eeoutbox.tests.delivery;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;

/** A table in which consumers leave their effects, in their own transactions. */
public final class Effects {

    private Effects() {}

    public static void create() {
        update("CREATE TABLE effect (id bigint GENERATED ALWAYS AS IDENTITY, name varchar(200))");
    }

    public static void add(String name) {
        update("INSERT INTO effect (name) VALUES (?)", name);
    }

    /** The committed ones, in the order of their insertion. */
    public static List<String> all() {
        return strings("SELECT name FROM effect ORDER BY id");
    }

    public static List<String> strings(String query) {
        try (Connection connection = connect()) {
            return Sql.verbatim(connection).strings(query);
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void update(String statement, Object... parameters) {
        try (Connection connection = connect()) {
            Sql.verbatim(connection).update(statement, parameters);
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Connection connect() throws NamingException, SQLException {
        return InitialContext.<DataSource>doLookup("java:app/jdbc/shop").getConnection();
    }
}
