package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URISyntaxException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for every dump, whatever its subject. */
abstract class MigrationContract extends UpgradedTables {

    MigrationContract(String product) {
        super(product);
    }

    /** No release wrote schema version 1, so its tables get release 1's rows. */
    static Stream<Dump> dumps() throws IOException, URISyntaxException {
        return Stream.concat(Stream.of(new Dump(Release.FIRST, "", 1)), Dump.recorded().stream());
    }

    @Test
    void everyReleasedSchemaVersionHasADump() throws Exception {
        load(new Dump(Release.THIRTEENTH, "untried"));

        assertThat(dumps().map(Dump::schemaVersion))
                .hasSameElementsAs(
                        IntStream.rangeClosed(1, latestVersion()).boxed().toList());
    }

    @ParameterizedTest
    @MethodSource("dumps")
    @Tag("guard")
    void theMigrationKeepsEveryRowAndEveryEventIsPublished(Dump dump) throws Exception {
        Map<String, Rows> before = new HashMap<>();
        for (String table : load(dump).tables()) {
            before.put(table, rows(table, "*"));
        }
        assertThat(before).containsKeys("outbox_schema", "outbox_channel");
        if (dump.schemaVersion() < latestVersion()) {
            assertTheStartNamesTheCommand(dump.schemaVersion());
        }

        migrate();

        for (String table : before.keySet()) {
            List<List<String>> old = before.get(table).values();
            List<List<String>> migrated =
                    rows(table, before.get(table).columns()).values();
            if (table.equals("outbox_schema")) {
                assertThat(migrated).containsAll(old);
            } else {
                assertThat(migrated).as(table).isNotEmpty().containsExactlyInAnyOrderElementsOf(old);
            }
        }
        assertEveryEventIsPublished();
    }

    private void assertTheStartNamesTheCommand(int version) throws SQLException {
        DataSource source = hasRoles(version) ? as("outbox_application") : database;
        assertThatThrownBy(() -> new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT).dialect())
                .isInstanceOf(OutboxConfigurationException.class)
                .satisfies(refusal -> assertThat(refusal.getMessage().split("\\.\\s", 2)[0])
                        .as("the first sentence")
                        .contains("outboxctl schema migrate"));
        assertThat(scripts().installed(connection)).isEqualTo(version);
    }

    /** Ends every pause, wait and quarantine first. */
    private void assertEveryEventIsPublished() throws SQLException {
        List<UUID> stored = Stream.of(EventState.PENDING, EventState.WAITING, EventState.QUARANTINED)
                .flatMap(state -> find(state).stream())
                .map(EventInfo::id)
                .toList();
        assertThat(stored).isNotEmpty().hasSize((int) (count("event") + count("waiting") + count("quarantine")));
        Set<String> channels = Stream.of("event", "waiting", "quarantine")
                .flatMap(table -> DatabaseServer.strings(database, "SELECT channel FROM outbox_" + table).stream())
                .collect(Collectors.toSet());
        store.open(channels);
        inspection()
                .pausedConsumers()
                .forEach(pause -> operations.resumeConsumer(pause.channel(), pause.consumer(), INTENT));
        channels.forEach(channel -> operations.resume(channel, INTENT));
        republishQuarantine();
        DatabaseServer.execute(
                database,
                "UPDATE outbox_waiting SET available_at = occurred_at WHERE available_at > CURRENT_TIMESTAMP");

        assertThat(publish(channels)).map(OutboxEvent::id).containsExactlyInAnyOrderElementsOf(stored);
        assertThat(List.of(count("event"), count("waiting"), count("quarantine")))
                .containsOnly(0L);
        assertThat(DatabaseServer.strings(database, "SELECT aggregateid FROM outbox_blocked"))
                .as("the records of gaps that no event has followed")
                .isSubsetOf("skipped-last", "discarded-last");
    }

    private int latestVersion() throws SQLException {
        return scripts().latest();
    }

    private record Rows(String columns, List<List<String>> values) {}

    private Rows rows(String table, String columns) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT " + columns + " FROM " + table)) {
            List<String> names = new ArrayList<>();
            for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                names.add(row.getMetaData().getColumnName(column));
            }
            List<List<String>> values = new ArrayList<>();
            while (row.next()) {
                List<String> cells = new ArrayList<>();
                for (String name : names) {
                    cells.add(text(row, name));
                }
                values.add(cells);
            }
            return new Rows(String.join(", ", names), values);
        }
    }

    private static String text(ResultSet row, String column) throws SQLException {
        Object value = column.equalsIgnoreCase("payload") ? row.getBytes(column) : row.getObject(column);
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : row.getString(column);
    }
}
