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
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;

/**
 * What a release stored in one database; see compatibility/data. All dates are moved so that it was written three
 * calendar days ago, whenever the tests run.
 */
final class ReleasedData {

    /** A date by itself, or in the name of a partition. The year 9999 stands for never. */
    private static final Pattern DATE = Pattern.compile("2\\d{3}-\\d\\d-\\d\\d|(?<=outbox_published_p)\\d{8}");

    /** A sequence floor is stored as a time, and must keep matching the sequences. */
    private static final String FLOOR = "INSERT INTO outbox_schema VALUES (-";

    private static final Pattern RESTART = Pattern.compile("Every aggregate continues at sequence (\\d+)");

    private final OptionalLong restartedAt;
    private final String script;
    private final Map<UUID, JsonObject> captured = new HashMap<>();

    /** What the store and the operations wrote, with the events that they were given. */
    static ReleasedData ofStore(Release release, String database) throws IOException {
        String path = "/released/" + release.commit + "/" + database;
        return new ReleasedData(release, database, resource(path + ".sql"), resource(path + ".jsonl"));
    }

    /** What an application with consumers wrote. */
    static ReleasedData ofApplication(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-application.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What an application with tenants wrote, whose consumers asked for waits. */
    static ReleasedData ofTenants(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-tenants.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What an application wrote whose consumers were asked to reprocess events. */
    static ReleasedData ofRequests(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-requests.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What an application wrote whose consumers failed or were paused. */
    static ReleasedData ofPauses(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-pauses.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What an application wrote while one consumer was diverted and another's circuit breaker was open. */
    static ReleasedData ofOutages(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-outages.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What a node left that crashed while a newer node had a further consumer. */
    static ReleasedData ofCrash(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-crash.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What an application stored whose new consumer is catching up. */
    static ReleasedData ofCatchUp(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-catch-up.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What two nodes reported while a new consumer was catching up in order. */
    static ReleasedData ofReports(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-reports.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What a node parked for the consumers and the method that only another node has. */
    static ReleasedData ofRollingRelease(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-rolling.sql");
        return new ReleasedData(release, database, dump, "");
    }

    /** What two applications with different sources stored on one channel, after one of them had stopped. */
    static ReleasedData ofSources(Release release, String database) throws IOException {
        String dump = resource("/released/" + release.commit + "/" + database + "-sources.sql");
        return new ReleasedData(release, database, dump, "");
    }

    static boolean hasNewerSchema(Release release) {
        return ReleasedData.class.getResource("/META-INF/outbox/ddl/h2/v" + (release.schemaVersion + 1) + ".sql")
                != null;
    }

    private ReleasedData(Release release, String database, String dump, String events) throws IOException {
        LocalDate recorded = LocalDate.parse(
                DATE.matcher(dump).results().findFirst().orElseThrow().group());
        long days =
                ChronoUnit.DAYS.between(recorded, LocalDate.now(ZoneOffset.UTC).minusDays(3));
        StringBuilder statements = new StringBuilder();
        for (int version = 1; version <= release.schemaVersion; version++) {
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
