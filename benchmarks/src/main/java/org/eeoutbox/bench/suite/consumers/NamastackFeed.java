package org.eeoutbox.bench.suite.consumers;

import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.Work;
import org.jspecify.annotations.NullMarked;

/** Supplies namastack-outbox with backlogs, which its handler processes with or without an inbox. */
@NullMarked
final class NamastackFeed implements Feed {

    /** The columns and indexes of EE Outbox's inbox, and the switch that the peer reads before each backlog. */
    private static final String TABLES = """
            CREATE TABLE inbox (consumer varchar(100), event_id varchar(255),
              processed_at timestamptz NOT NULL DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (consumer, event_id));
            CREATE INDEX ON inbox (processed_at);
            CREATE TABLE inbox_sequence (consumer varchar(100), source varchar(255), aggregatetype varchar(100),
              aggregateid varchar(255), last_sequence bigint NOT NULL, sequence_before bigint, seen_on date NOT NULL,
              PRIMARY KEY (consumer, source, aggregatetype, aggregateid)) WITH (fillfactor = 70);
            CREATE INDEX ON inbox_sequence (seen_on);
            CREATE TABLE handler_setting AS SELECT false AS with_inbox, now() AS started_at""";

    private final Database database;
    private final Feed backlogs;
    private final boolean withInbox;

    private long expectedKeys;

    private NamastackFeed(Contender peer, Effects effects, boolean withInbox) {
        this.database = peer.database();
        this.backlogs = Feed.peer(peer, effects, "SELECT count(*) FROM outbox_record WHERE completed_at IS NULL");
        this.withInbox = withInbox;
    }

    /** Creates the tables, and returns both variants. They share the peer's JVM. */
    static Map<Variant, MeasuredConsumer> consumers(Contender peer) throws SQLException {
        peer.database().execute(TABLES);
        Effects effects = new Effects(peer.database());
        Map<Variant, MeasuredConsumer> consumers = new EnumMap<>(Variant.class);
        for (Variant variant : List.of(Variant.NAMASTACK, Variant.NAMASTACK_WITH_INBOX)) {
            Feed feed = new NamastackFeed(peer, effects, variant == Variant.NAMASTACK_WITH_INBOX);
            consumers.put(variant, new MeasuredConsumer(variant.row(), peer, feed, effects));
        }
        return consumers;
    }

    @Override
    public void prepare(Work work) throws SQLException {
        database.execute("UPDATE handler_setting SET started_at = now(), with_inbox = " + withInbox);
        expectedKeys = withInbox ? work.events() : 0;
        backlogs.prepare(work);
    }

    @Override
    public void release() throws SQLException {
        backlogs.release();
    }

    /** Throws unless the handler did the work that its row claims: a key in each effect's transaction, or none. */
    @Override
    public void finish() throws SQLException, InterruptedException {
        backlogs.finish();
        long keys = Long.parseLong(database.text(
                "SELECT count(*) FROM (SELECT xmin::text FROM effect INTERSECT SELECT xmin::text FROM inbox"
                        + " WHERE processed_at >= (SELECT started_at FROM handler_setting)) shared"));
        if (keys != expectedKeys) {
            throw new IllegalStateException("namastack-outbox committed %d inbox keys with its effects instead of %d."
                    .formatted(keys, expectedKeys));
        }
    }
}
