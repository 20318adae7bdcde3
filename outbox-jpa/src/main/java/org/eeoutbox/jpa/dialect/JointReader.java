package org.eeoutbox.jpa.dialect;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.eeoutbox.jpa.dialect.ClaimReader.Lock;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** A {@link ClaimReader} that locks several shards of one channel in one statement, and reads them in a second. Thread-safe. */
@NullMarked
public interface JointReader {

    /** Locks the shards without waiting, except for those that are taken, paused or published externally. */
    List<Lock> lockAll(Sql sql, List<ShardId> shards, Duration maxHold) throws SQLException;

    /**
     * Reads the first events of locked shards, in order. Leaves out a shard whose payloads are large.
     *
     * @param rows the limit for each shard
     * @param bytes likewise
     */
    <T extends Claimed> Map<ShardId, List<T>> eventsOfAll(
            Sql sql, List<Lock> locks, int rows, long bytes, Function<ShardId, Sql.Mapper<T>> mappers)
            throws SQLException;
}
