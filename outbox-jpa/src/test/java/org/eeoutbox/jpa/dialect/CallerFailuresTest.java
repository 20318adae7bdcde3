package org.eeoutbox.jpa.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class CallerFailuresTest {

    @ParameterizedTest
    @CsvSource({
        "idle transaction, 25P03, 0, true",
        "aborted transaction, 25P02, 0, true",
        "idle session on MySQL, 08S01, 4031, true",
        "connection closed by the pool, , 0, true",
        "deadlock, 40P01, 0, false",
        "serialization failure, 40001, 0, false",
        "lock timeout, 55P03, 0, false",
        "lock timeout on MariaDB, HY000, 1205, false",
        "cancelled, 57014, 0, false",
        "cancelled on InnoDB, 70100, 1317, false",
        "missing privilege, 42501, 0, false",
        "missing table, 42S02, 1146, false"
    })
    void locksAndTheSchemaAreNotTheCallersFault(String error, String state, int code, boolean expected) {
        assertThat(DatabaseErrors.mayBeCausedByCaller(new PersistenceException(new SQLException(error, state, code))))
                .isEqualTo(expected);
    }

    @Test
    void aDriversTimeoutAndTheConfigurationAreNotTheCallersFault() {
        assertThat(DatabaseErrors.mayBeCausedByCaller(new SQLTimeoutException()))
                .isFalse();
        assertThat(DatabaseErrors.mayBeCausedByCaller(new OutboxConfigurationException("No tables.")))
                .isFalse();
    }
}
