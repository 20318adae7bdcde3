package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Most of these payloads are valid UTF-8. */
@Tag("smoke")
class BinaryPayloadTest {

    private static final UUID ID = new UUID(3, 3);
    private static final String KEYS = "k1:" + "A".repeat(32);

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Connection connection;

    @TempDir
    Path directory;

    @BeforeEach
    void createTables() throws SQLException {
        connection = DriverManager.getConnection(url, "sa", "secret");
        run("schema", "migrate");
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @CsvSource({
        "application/protobuf, 0a03616e6e120d0a1b",
        "application/protobuf, 2041",
        "application/avro, 4f626a0102ff80",
        "application/octet-stream, 00000000070261",
        "application/octet-stream, 0a09313233343536373839"
    })
    void showAndRepairKeepEveryByte(String contentType, String hex) throws Exception {
        byte[] payload = HexFormat.of().parseHex(hex);
        store(contentType, new byte[] {1});

        repair(payload);

        assertThat(stored()).isEqualTo(payload);
        assertThat(run("show", "--payload", ID.toString()).out())
                .contains("base64: " + Base64.getEncoder().encodeToString(payload));
        JsonObject json = run("show", "--payload", "--output", "json", ID.toString())
                .json()
                .getJsonObject("content");
        String text = json.getString("payload");
        assertThat(
                        json.getString("encoding").equals("text")
                                ? text.getBytes(UTF_8)
                                : Base64.getDecoder().decode(text))
                .isEqualTo(payload);
    }

    @Test
    void anEncryptedPayloadIsRepairedWithRaw() throws Exception {
        AesGcmProtector keys = AesGcmProtector.withKeys(KEYS);
        byte[] payload = HexFormat.of().parseHex("0a03616e6e120d0a1b");
        store(AesGcmProtector.CONTENT_TYPE, keys.protect(new byte[] {1}));

        repair(payload, "--raw");

        assertThat(keys.reveal(stored())).isEqualTo(payload);
    }

    @Test
    void anEncryptedPayloadIsRepairedInTheFormatThatItsHeaderNames() throws Exception {
        AesGcmProtector keys = AesGcmProtector.withKeys(KEYS);
        byte[] payload = HexFormat.of().parseHex("0a03616e6e120d0a1b");
        store(AesGcmProtector.CONTENT_TYPE, keys.protect(new byte[] {1}));
        Sql.verbatim(connection)
                .update("UPDATE outbox_waiting SET headers = ?", "{\"outbox_content_type\":\"application/protobuf\"}");

        repair(payload);

        assertThat(keys.reveal(stored())).isEqualTo(payload);
    }

    private void store(String contentType, byte[] payload) throws SQLException {
        Sql sql = Sql.verbatim(connection);
        sql.update("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1)");
        sql.update("INSERT INTO outbox_shard (channel, shard) VALUES ('orders', 0)");
        sql.update(
                "INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                        + " content_type, payload, occurred_at, reason, available_at, attempts) VALUES ('orders', 0, ?,"
                        + " 'order', 'ann', 'placed', 1, ?, ?, NOW(), 'retry', DATEADD(HOUR, 1, NOW()), 1)",
                ID,
                contentType,
                payload);
    }

    private void repair(byte[] payload, String... options) throws Exception {
        Path file = Files.write(directory.resolve("repaired"), payload);
        run(Stream.concat(
                        Stream.of(
                                "repair",
                                "--yes",
                                "--reason",
                                "test",
                                "--payload-file",
                                file.toString(),
                                ID.toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private byte[] stored() throws Exception {
        Path file = directory.resolve("stored");
        run("show", "--payload-file", file.toString(), ID.toString());
        return Files.readAllBytes(file);
    }

    private Answer run(String... arguments) {
        Answer answer = InProcess.run(
                Map.of(
                        "OUTBOX_URL",
                        url,
                        "OUTBOX_USER",
                        "sa",
                        "OUTBOX_PASSWORD",
                        "secret",
                        "OUTBOX_PAYLOAD_KEYS",
                        KEYS),
                arguments);
        assertThat(answer.exitCode()).as(answer.err()).isZero();
        return answer;
    }
}
