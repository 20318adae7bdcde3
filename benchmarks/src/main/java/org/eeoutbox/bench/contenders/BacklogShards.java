package org.eeoutbox.bench.contenders;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.store.ShardHash;
import org.jspecify.annotations.NullMarked;

/**
 * Puts the events of a backlog that is written in SQL into the shards that capture would choose. Those differ in size, which
 * changes the order in which a relay reads the table's pages.
 *
 * @param ids gives an aggregate's id from its number, counted from 0
 * @param aggregates how many there are, all of type {@code order}; events go to them in turn
 */
@NullMarked
public record BacklogShards(IntFunction<String> ids, int aggregates) {

    /**
     * Aggregates whose ids end with their numbers.
     *
     * @param prefix what precedes the number
     * @param aggregates how many there are
     */
    public BacklogShards(String prefix, int aggregates) {
        this(number -> prefix + number, aggregates);
    }

    /**
     * The shard of an event on PostgreSQL.
     *
     * @param event an SQL expression for the event's number, counted from 0
     * @return an SQL expression
     */
    public String postgreSql(String event) {
        return "(CAST('{" + byAggregate() + "}' AS integer[]))[" + event + " % " + aggregates + " + 1]";
    }

    private String byAggregate() {
        return IntStream.range(0, aggregates)
                .mapToObj(number -> Integer.toString(ShardHash.of("order", ids.apply(number), BatchedLoop.SHARDS)))
                .collect(Collectors.joining(","));
    }
}
