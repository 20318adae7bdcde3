package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.jpa.db.h2.H2Dialect;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class LocalTransactionTest {

    private static final String TABLE = "CREATE TABLE IF NOT EXISTS done (what INT)";

    private static final SqlContext H2 = new SqlContext(new H2Dialect(), TableNames.DEFAULT);

    private final JdbcDataSource database = new JdbcDataSource();

    LocalTransactionTest() {
        database.setURL(
                "jdbc:h2:mem:" + getClass().getSimpleName() + System.identityHashCode(this) + ";DB_CLOSE_DELAY=-1");
    }

    /** Connections that are lost as soon as one of these methods is called. */
    private DataSource losing(Set<String> methods) {
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (source, method, none) -> losing(database.getConnection(), methods));
    }

    private Connection losing(Connection connection, Set<String> methods) {
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    boolean lost = methods.contains(method.getName())
                            && (arguments == null || !Boolean.FALSE.equals(arguments[0]));
                    if (lost) {
                        connection.close();
                        throw new SQLTransientConnectionException("The connection is lost.");
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private int insert(DataSource source) throws SQLException {
        return new SqlRunner(source, () -> H2).commit(sql -> {
            sql.execute(TABLE);
            return sql.update("INSERT INTO done VALUES (1)");
        });
    }

    private int rows() throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.createStatement().execute(TABLE);
            var row = connection.createStatement().executeQuery("SELECT COUNT(*) FROM done");
            row.next();
            return row.getInt(1);
        }
    }

    @Test
    void aConnectionThatIsLostAfterTheCommitIsNoFailure() throws SQLException {
        assertThat(insert(losing(Set.of("setAutoCommit")))).isOne();
        assertThat(insert(losing(Set.of("close")))).isOne();
        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void aConnectionThatIsLostBeforeIsOne() throws SQLException {
        assertThatThrownBy(() -> insert(losing(Set.of("commit")))).isInstanceOf(SQLTransientConnectionException.class);
        assertThat(rows()).isZero();
    }

    @Test
    void whatAPoolHasWrappedIsAFailureOfTheDatabase() {
        SQLException lost = new SQLTransientConnectionException("The connection is lost.");
        DataSource wrapping = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (source, method, none) -> {
                    throw new UndeclaredThrowableException(new InvocationTargetException(lost));
                });
        assertThatThrownBy(() -> insert(wrapping)).isSameAs(lost);
        IllegalStateException other = new IllegalStateException("The pool is closed.");
        assertThatThrownBy(() -> new SqlRunner(database, () -> H2).commit(sql -> {
                    throw new UndeclaredThrowableException(other);
                }))
                .hasCause(other);
    }
}
