package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.stream.LongStream;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For a longer search, set {@code -Doutbox.tests.seeds=300}. */
@Tag("smoke")
class RandomRunTest {

    @AutoClose("dispose")
    private static final JdbcConnectionPool POOL = JdbcConnectionPool.create("jdbc:h2:mem:random", "sa", "");

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("outbox.tests.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noEventIsLostOrOutOfOrder(long seed) throws SQLException {
        new RandomRun(POOL, seed).run(150);
    }
}
