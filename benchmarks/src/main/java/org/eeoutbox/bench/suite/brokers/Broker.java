package org.eeoutbox.bench.suite.brokers;

import java.io.Closeable;
import java.sql.ResultSet;
import java.time.OffsetDateTime;
import java.util.Map;
import org.eeoutbox.bench.contenders.BatchedLoop;

/** A broker process with one durable queue, and a connection to it through the plain client. */
interface Broker extends Closeable, BatchedLoop.Sink {

    String QUEUE = "orders";

    /** What {@link #send(ResultSet)} reads. */
    String COLUMNS = "id, aggregatetype, aggregateid, type, schema_version, sequence, occurred_at, payload";

    /** Configures an outgoing channel that publishes to the queue. */
    Map<String, String> channelAttributes();

    /** Sends a persistent message with these CloudEvents headers, without waiting for the broker. */
    void send(Map<String, String> cloudEvent, byte[] payload) throws Exception;

    @Override
    default void send(ResultSet row) throws Exception {
        Map<String, String> cloudEvent = Map.of(
                "ce_specversion", "1.0",
                "ce_source", "/outbox",
                "ce_id", row.getString("id"),
                "ce_type", row.getString("type"),
                "ce_subject", row.getString("aggregateid"),
                "ce_partitionkey", row.getString("aggregateid"),
                "ce_aggregatetype", row.getString("aggregatetype"),
                "ce_schemaversion", row.getString("schema_version"),
                "ce_sequence", row.getString("sequence"),
                "ce_time", row.getObject("occurred_at", OffsetDateTime.class).toString());
        send(cloudEvent, row.getBytes("payload"));
    }

    /** Empties the queue and returns the number of messages it held. */
    long purge() throws Exception;

    /** Closes the plain client and kills the process. */
    void kill();
}
