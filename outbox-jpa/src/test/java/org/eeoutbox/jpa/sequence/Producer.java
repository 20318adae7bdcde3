package org.eeoutbox.jpa.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.capture.DirectCapture;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;

/** An application's capture and relay on one database, with one shard. */
final class Producer {

    static final Intent INTENT = Intent.because("OPS-17");
    private static final ShardId SHARD = new ShardId("orders", 0);
    private static final OutboxStore.Limits LIMITS = new OutboxStore.Limits(1_000, 1_000_000, Duration.ofMinutes(1));

    final Schema schema;
    private final DataSource application;
    private final OutboxStore store;

    Producer(DataSource application, DataSource relay) {
        this.application = application;
        schema = new Schema(application, Schema.Mode.VALIDATE, TableNames.DEFAULT);
        store = new JdbcOutboxStore(relay, schema, 1, true);
        store.open(Set.of(SHARD.channel()));
    }

    static Schema migrate(DataSource owner) {
        Schema schema = new Schema(owner, Schema.Mode.CREATE, TableNames.DEFAULT);
        schema.dialect();
        return schema;
    }

    /** Commits one event for each aggregate ID. */
    void fire(String... ids) throws SQLException {
        try (Connection connection = application.getConnection()) {
            connection.setAutoCommit(false);
            fire(connection, ids);
            connection.commit();
        }
    }

    void fire(Connection connection, String... ids) {
        DirectCapture.append(
                connection,
                schema,
                1,
                Stream.of(ids)
                        .map(id -> OutboxMessage.about("order", id)
                                .type("changed")
                                .channel(SHARD.channel())
                                .build())
                        .toArray(OutboxMessage[]::new));
    }

    /** Fires events, and then publishes all that are pending. */
    List<OutboxEvent> publish(String... ids) throws SQLException {
        fire(ids);
        List<OutboxEvent> published = new ArrayList<>();
        for (int round = 0; !store.pending(Set.of(SHARD.channel())).isEmpty(); round++) {
            assertThat(round).as("rounds of claims").isLessThan(20);
            try (OutboxStore.Claim claim = store.claim(SHARD, LIMITS).orElseThrow()) {
                claim.events().forEach(claimed -> published.add(claimed.event()));
                claim.settle(OutboxStore.Outcome.published(claim.events()));
            }
        }
        return published;
    }

    /** Fires an event that fails, and either blocks its aggregate or is skipped. */
    UUID quarantine(String id, boolean hold) throws SQLException {
        fire(id);
        try (OutboxStore.Claim claim = store.claim(SHARD, LIMITS).orElseThrow()) {
            OutboxStore.Claimed first = claim.events().get(0);
            claim.settle(new OutboxStore.Outcome(
                    List.of(),
                    List.of(new OutboxStore.Failed(first, true, "Rejected", "too large", Optional.empty(), hold))));
            return first.event().id();
        }
    }

    OutboxOperations operations(DataSource operator) {
        return new OperationsDatabase(operator, schema).as("olga");
    }
}
