package org.eeoutbox.jpa.server.payara;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteFilterTest {

    /** Accepts the SQL of every vendor. */
    private final Connection driver = (Connection) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> null);

    private final WriteFilter filter = new WriteFilter(driver, "No writes");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select last_update, \"delete\", `insert` from t",
                "SELECT 'it''s; DELETE FROM t' -- FOR UPDATE",
                "/* don't\n; update */ SELECT REPLACE(a, 'x', 'y'), (INSERT(a, 1, 1, 'b')) FROM t",
                "WITH x AS (SELECT 1) SELECT * FROM x",
                "SET search_path = legacy"
            })
    void aReadPasses(String sql) throws SQLException {
        filter.refuseWrites(true);
        filter.filtered().prepareStatement(sql);
        assertThat(filter.mayHaveWritten()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  insert into t values (1) returning id",
                "/* why */ -- and how\nUPDATE t SET a = 1",
                "SELECT 1; DELETE FROM t",
                "WITH x AS (DELETE FROM t RETURNING a) SELECT * FROM x",
                "WITH x AS (SELECT 1) UPDATE t SET a = 1",
                "SELECT * FROM FINAL TABLE (INSERT INTO t VALUES (1))",
                "REPLACE INTO t VALUES (1)",
                "TRUNCATE t",
                "SELECT a FROM t FOR NO KEY UPDATE"
            })
    void aWriteIsNotedOrRefused(String sql) throws SQLException {
        filter.filtered().prepareStatement(sql);
        assertThat(filter.mayHaveWritten()).isTrue();

        filter.refuseWrites(true);
        assertThatThrownBy(() -> filter.filtered().prepareStatement(sql)).hasMessage("No writes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{call p(?)}", "{? = call f()}", "EXEC p"})
    void aProcedureIsLeftToTheDatabase(String sql) throws SQLException {
        filter.refuseWrites(true);
        filter.filtered().prepareCall(sql);
        assertThat(filter.mayHaveWritten()).isTrue();
    }
}
