package org.eeoutbox.internal.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.transaction.RollbackException;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class ExpectedFailuresTest {
    @Test
    void aRefusedCommitMeetsOnlyTheExpectationOfItsError() {
        ExpectedFailures failures = new ExpectedFailures();
        failures.expect(SQLException.class);
        failures.expect(IOException.class);
        RollbackException rollback = new RollbackException();
        rollback.addSuppressed(new SQLException("A deferred constraint is violated."));

        assertThat(failures.meet(new IllegalStateException())).isFalse();
        assertThat(failures.meet(new IllegalStateException(rollback))).isTrue();
        assertThatThrownBy(failures::assertAllMet).hasMessageContaining("to fail with java.io.IOException, but");
    }
}
