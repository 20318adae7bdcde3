package org.eeoutbox.jpa.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.resource.ResourceException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The states, codes and classes are those that the drivers report. */
class DatabaseErrorsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a deadlock on PostgreSQL                     | 40P01 | 0    | CONFLICT
            a serialization failure                      | 40001 | 0    | CONFLICT
            a deadlock on InnoDB                         | 40001 | 1213 | CONFLICT
            a row that has changed since the snapshot    | HY000 | 1020 | CONFLICT
            a lock timeout on MySQL                      | 40001 | 1205 | OTHER
            a lock timeout on MariaDB                    | HY000 | 1205 | OTHER
            a lock timeout on PostgreSQL                 | 55P03 | 0    | OTHER
            a duplicate key                              | 23505 | 0    | OTHER
            a column without a default                   | HY000 | 1364 | OTHER
            error 1290 of another database               | 42000 | 1290 | OTHER
            a refused connection                         | 08001 | 0    | UNAVAILABLE
            a killed session                             | 57P01 | 0    | UNAVAILABLE
            too many connections                         | 53300 | 0    | UNAVAILABLE
            a read-only transaction                      | 25006 | 0    | UNAVAILABLE
            --read-only                                  | HY000 | 1290 | UNAVAILABLE
            read-only mode                               | HY000 | 1836 | UNAVAILABLE
            could not extend file                        | 53100 | 0    | DISK_FULL
            The table is full                            | HY000 | 1114 | DISK_FULL
            could not write to base/pgsql_tmp/pgsql_tmp7 | 53100 | 0    | UNAVAILABLE
            The table #sql1_2 is full                    | HY000 | 1114 | OTHER
            """)
    void anErrorIsClassifiedByItsStateAndCode(String message, String state, int code, DatabaseError expected) {
        assertThat(DatabaseErrors.classify(new SQLException(message, state, code)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"45000, 1644, OTHER", "01000, 1265, OTHER", "08000, 1927, UNAVAILABLE", ", 0, UNAVAILABLE"})
    void theClassOfAConnectionFailureDoesNotHideAStatementsError(String state, int code, DatabaseError expected) {
        assertThat(DatabaseErrors.classify(new SQLTransientConnectionException("failed", state, code)))
                .isEqualTo(expected);
    }

    @Test
    void anEmptyPoolIsUnavailable() {
        assertThat(DatabaseErrors.classify(new SQLException("pool", new ResourceException())))
                .isEqualTo(DatabaseError.UNAVAILABLE);
        assertThat(DatabaseErrors.classify(new SQLException("wrapped", new IllegalStateException())))
                .isEqualTo(DatabaseError.OTHER);
    }
}
