package org.eeoutbox.jpa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.BASIC_ISO_DATE;
import static java.time.format.DateTimeFormatter.ISO_LOCAL_DATE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;

/**
 * What a release stored in one database; see compatibility/README.md. All dates are moved so that it was written three
 * calendar days ago, whenever the tests run.
 */
final class ReleasedData {

    /** A date by itself, or in the name of a partition. The year 9999 stands for never. */
    private static final Pattern DATE = Pattern.compile("2\\d{3}-\\d\\d-\\d\\d|(?<=outbox_published_p)\\d{8}");

    /** A sequence floor is stored as a time, and must keep matching the sequences. */
    private static final String FLOOR = "INSERT INTO outbox_schema VALUES (-";

    private static final Pattern INSERT = Pattern.compile("(?m)^INSERT INTO (\\w+) VALUES");
    private static final Pattern RESTART = Pattern.compile("Every aggregate continues at sequence (\\d+)");

    private final OptionalLong restartedAt;
    private final String script;
    private final Map<UUID, JsonObject> captured = new HashMap<>();

    ReleasedData(Dump source, String database) throws IOException {
        String dump = resource(source.path(database) + ".sql");
        if (source.schemaVersion() < source.release().schemaVersion) {
            dump = reduce(dump, source.release().schemaVersion, source.schemaVersion());
        }
        String events = source.subject().isEmpty() ? resource(source.path(database) + ".jsonl") : "";
        LocalDate recorded = LocalDate.parse(
                DATE.matcher(dump).results().findFirst().orElseThrow().group());
        long days =
                ChronoUnit.DAYS.between(recorded, LocalDate.now(ZoneOffset.UTC).minusDays(3));
        StringBuilder statements = new StringBuilder();
        for (int version = 1; version <= source.schemaVersion(); version++) {
            statements.append(ddl(database + "/v" + version + ".sql"));
        }
        dump.lines()
                .forEach(line -> statements
                        .append(line.startsWith(FLOOR) ? line : shift(line, days))
                        .append('\n'));
        script = statements.toString();
        restartedAt = RESTART.matcher(dump)
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .findFirst();
        for (String line : shift(events, days).lines().toList()) {
            try (JsonReader reader = Json.createReader(new StringReader(line))) {
                JsonObject event = reader.readObject();
                captured.put(UUID.fromString(event.getString("id")), event);
            }
        }
    }

    /** Leaves out the rows and columns that schema versions 2 and 3 have added, for tables of an earlier version. */
    private static String reduce(String dump, int recordedVersion, int version) {
        assertThat(recordedVersion).isLessThanOrEqualTo(3);
        String reduced = dump;
        if (recordedVersion == 3) {
            reduced = reduced.replaceAll("(?m)^INSERT INTO outbox_schema VALUES \\((-[12]|3),.*\n", "")
                    .replaceAll("(?m)^(INSERT INTO outbox_aggregate .*), [^,\n]+, [^,\n]+\\);$", "$1);");
        }
        return version == 1
                ? reduced.replaceAll("(?m)^INSERT INTO outbox_(schema VALUES \\(2,|inbox_sequence ).*\n", "")
                : reduced;
    }

    /** The tables that have rows. */
    Set<String> tables() {
        return INSERT.matcher(script).results().map(match -> match.group(1)).collect(Collectors.toSet());
    }

    /** Fills an empty database, without any of the product's code. */
    void restore(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : script.replaceAll("(?m)^--.*\n", "").strip().split(";\n", -1)) {
                statement.execute(sql);
            }
        }
    }

    /** The next sequence of every aggregate, if the release has restarted them. */
    OptionalLong restartedAt() {
        return restartedAt;
    }

    Set<UUID> eventIds() {
        return captured.keySet();
    }

    /** Compares an event with what the release was given to store. */
    void assertUnchanged(OutboxEvent event) {
        assertThat(captured).containsKey(event.id());
        JsonObject expected = captured.get(event.id());
        OutboxMessage message = event.message();
        assertThat(event.channel()).isEqualTo(expected.getString("channel"));
        assertThat(message.aggregateType()).isEqualTo(expected.getString("aggregateType"));
        assertThat(message.aggregateId()).isEqualTo(expected.getString("aggregateId"));
        assertThat(message.type()).isEqualTo(expected.getString("type"));
        assertThat(message.version()).isEqualTo(expected.getInt("version"));
        assertThat(message.contentType()).isEqualTo(expected.getString("contentType"));
        assertThat(Json.createObjectBuilder(message.headers()).build()).isEqualTo(expected.getJsonObject("headers"));
        assertThat(message.payload().map(HexFormat.of()::formatHex).orElse("tombstone"))
                .isEqualTo(expected.getString("payload"));
        assertThat(event.occurredAt())
                .isCloseTo(Instant.parse(expected.getString("occurredAt")), within(1, ChronoUnit.MICROS));
    }

    static String ddl(String script) throws IOException {
        return resource("/META-INF/outbox/ddl/" + script);
    }

    private static String shift(String text, long days) {
        return DATE.matcher(text).replaceAll(date -> {
            DateTimeFormatter format = date.group().contains("-") ? ISO_LOCAL_DATE : BASIC_ISO_DATE;
            return LocalDate.parse(date.group(), format).plusDays(days).format(format);
        });
    }

    /** With the line ends of the repository, whatever the checkout has made of them. */
    private static String resource(String path) throws IOException {
        try (InputStream in = requireNonNull(ReleasedData.class.getResourceAsStream(path), path)) {
            return new String(in.readAllBytes(), UTF_8).replace("\r\n", "\n");
        }
    }
}
