package org.eeoutbox.jpa.capture;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.JdbcOutboxStore;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;

/** What the second release adds: MySQL, and schema version 3 with idle counters, an erasure and raised floors. */
final class Release {

    private static final String CHANNEL = "floors";

    private Release() {}

    static void recordMoreDatabases(Path directory) throws Exception {
        try (MySqlServer mySql = MySqlServer.start()) {
            Recorder.record("mysql", mySql.dataSource(), directory);
        }
    }

    static void storeMore(Recorder recorder, DataSource database, Schema schema) {
        new JdbcOutboxStore(database, schema, Recorder.SHARDS, true).open(Set.of(CHANNEL));
        recorder.capture(Recorder.raw("restarted").channel(CHANNEL).build());

        // Marks every counter as idle, and raises the floor for new ones.
        Duration hour = Duration.ofHours(1);
        RetentionPeriods periods = new RetentionPeriods(hour, hour, hour, Optional.of(hour));
        new Retention(database, schema, periods, List.of(), System::nanoTime).run();
        recorder.capture(Recorder.raw("started").channel(CHANNEL).build());

        OutboxOperations operations = new OperationsDatabase(database, schema).as("Zoë");
        recorder.captureUnlisted(Recorder.raw("gone").channel(CHANNEL).build());
        operations.erase(new AggregateKey(CHANNEL, "order", "gone"), true, Intent.because("Request by gone"));

        operations.restartSequences(Intent.because("Restore"));
        recorder.capture(Recorder.raw("restarted").channel(CHANNEL).build());
    }
}
