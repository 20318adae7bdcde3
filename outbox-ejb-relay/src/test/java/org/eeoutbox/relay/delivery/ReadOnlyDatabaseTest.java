package org.eeoutbox.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadOnlyDatabaseTest {

    @Test
    void eachDatabasesErrorCountsAsAConnectionFailure() {
        assertThat(List.of(
                        new SQLException("read-only transaction", "25006"),
                        new SQLException("--read-only", "HY000", 1290),
                        new SQLException("read-only mode", "HY000", 1836)))
                .allMatch(Blame::isConnectionFailure);
        assertThat(List.of(
                        new SQLException("no default", "HY000", 1364),
                        new SQLException("other", "42000", 1290),
                        new SQLException("wrapped", new IllegalStateException())))
                .noneMatch(Blame::isConnectionFailure);
    }
}
