package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.db.h2.H2Dialect;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class ConnectionsTest {

    private final AtomicLong now = new AtomicLong();
    private Duration wait = Duration.ZERO;

    private final Connections connections = new Connections(pool(), true, now::get);

    private DataSource pool() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:");
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (pool, method, none) -> {
                    now.addAndGet(wait.toNanos());
                    return database.getConnection();
                });
    }

    @Test
    void aConnectionIsKeptUntilTheThreadRestsOrItFails() throws SQLException {
        Connection first = connections.take();
        connections.giveBack(first);
        assertThat(connections.take()).isSameAs(first);
        connections.giveBack(first);
        connections.rest();
        assertThat(first.isClosed()).isTrue();

        Connection second = connections.take();
        connections.giveBack(second);
        RelayTransaction transaction = new RelayTransaction(
                "test",
                connections,
                new SqlContext(new H2Dialect(), TableNames.DEFAULT),
                Duration.ofSeconds(5),
                OutboxStoreException::new);
        assertThatThrownBy(() -> transaction.run("fail", sql -> {
                    assertThat(sql.connection()).isSameAs(second);
                    throw new SQLException("the test lets it fail");
                }))
                .isInstanceOf(OutboxStoreException.class);
        assertThat(second.isClosed()).isTrue();
        assertThat(connections.take()).isNotSameAs(second);
    }

    @Test
    void aPoolThatLetsWaitGetsItsConnectionsBackAtOnce() throws SQLException {
        assertThat(isKept()).isTrue();

        connections.rest();
        wait = Duration.ofMillis(11);
        assertThat(isKept()).isFalse();
        wait = Duration.ZERO;
        assertThat(isKept()).isFalse();

        now.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(isKept()).isTrue();
    }

    private boolean isKept() throws SQLException {
        Connection connection = connections.take();
        connections.giveBack(connection);
        return !connection.isClosed();
    }
}
