package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalPoolInterceptor;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hanging calls leave room in a real pool, and counting it raises no false alarm. */
@NullMarked
class ConnectionPoolIT extends LockedTableCase {

    @ParameterizedTest
    @ValueSource(strings = {"park", "retry"})
    void fiveChannelsOfTwoConsumersLeaveRoomInAPoolOfTwenty(String onFailure) throws SQLException {
        connect(postgres.port(), 20);

        hang(5, onFailure);

        // Twelve slow calls, and on each channel the one call that its second consumer always gets.
        assertLeavesFree(3);
        unlockAndAssertEachEffectOnce();
    }

    @Test
    void aSlowLoginIsNoShortage() throws SQLException {
        connect(postgres.port(), 50);
        pool.setPoolInterceptors(List.of(new AgroalPoolInterceptor() {
            @Override
            public void onConnectionCreate(Connection connection) {
                long end = System.nanoTime() + Duration.ofMillis(100).toNanos();
                while (end - System.nanoTime() > 0) {
                    LockSupport.parkNanos(end - System.nanoTime());
                }
            }
        }));

        hang(2, "retry");
        passTime();
        // Logins take real time, so the pauses between the counts must too.
        Deployed.eventually(() -> hangingCalls() >= 20);

        assertThat(warnings).hasValue(0);
        unlockAndAssertEachEffectOnce();
    }
}
