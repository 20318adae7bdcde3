package org.eeoutbox.tests.shapes;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Writes a consumer's effect. Static, since a default method has no fields. */
@NullMarked
public final class ShapeEffects {

    private ShapeEffects() {}

    /** Inserts a row in the thread's transaction. Throws if the event was not read as a {@link Note}. */
    public static void add(String shape, Object event) {
        try (Connection connection = connect();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO shape_effect VALUES (?, ?)")) {
            insert.setString(1, ((Note) event).id());
            insert.setString(2, shape);
            insert.executeUpdate();
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException(e);
        }
    }

    static Connection connect() throws NamingException, SQLException {
        return InitialContext.<DataSource>doLookup("java:comp/env/jdbc/outbox-test")
                .getConnection();
    }
}
