package org.eeoutbox.bench.app;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A row of the table that Debezium's Outbox Event Router reads. */
@Entity
@Table(name = "outboxevent")
@NullMarked
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class DebeziumRow {

    @Id
    private @Nullable UUID id;

    @Column(name = "aggregatetype")
    private String aggregateType = "order";

    @Column(name = "aggregateid")
    private @Nullable String aggregateId;

    private String type = "placed";
    private byte @Nullable [] payload;

    /** For the provider. */
    protected DebeziumRow() {}

    DebeziumRow(UUID id, String aggregateId, byte[] payload) {
        this.id = id;
        this.aggregateId = aggregateId;
        this.payload = payload;
    }
}
