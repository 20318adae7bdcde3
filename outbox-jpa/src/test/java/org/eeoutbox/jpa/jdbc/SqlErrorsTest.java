package org.eeoutbox.jpa.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlErrorsTest {

    /** A denied table is left out of an operator's view, which must not happen after an outage or a timeout. */
    @ParameterizedTest
    @CsvSource({"42501, true", "42S02, true", "90096, true", "08006, false", "57014, false", "40001, false", ", false"})
    void onlyAMissingPrivilegeOrTableIsADenial(@Nullable String state, boolean denied) {
        assertThat(SqlErrors.isDenied(new SQLException("failed", state))).isEqualTo(denied);
    }

    @ParameterizedTest
    @CsvSource({"42501, roles.sql", "42P05, prepareThreshold=0", "57014, waited too long"})
    void aKnownStateGetsItsAdvice(String state, String advice) {
        assertThat(SqlErrors.describe(new SQLException("It failed", state)))
                .startsWith(" (SQLState " + state + "): It failed. ")
                .contains(advice);
    }

    @Test
    void aPoolsErrorHasNeitherAStateNorAdvice() {
        assertThat(SqlErrors.describe(new SQLException("No connection.\n"))).isEqualTo(": No connection.");
    }
}
