package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.cli.ShopDatabase.APPLICATION;
import static org.eeoutbox.cli.ShopDatabase.OPERATOR;
import static org.eeoutbox.cli.ShopDatabase.OWNER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.spi.AesGcmProtector;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test takes a command or an option from a message, runs it, and finds the problem gone. */
@NullMarked
class PrintedAdviceIT {

    @SuppressWarnings("NullAway.Init")
    private static ShopDatabase database;

    private final ShopNode shop = new ShopNode(database.source(APPLICATION));

    @BeforeAll
    static void start() throws IOException, SQLException {
        database = new ShopDatabase();
    }

    @AfterAll
    static void stop() {
        database.close();
    }

    @BeforeEach
    void install() throws SQLException {
        database.install("schema", "print");
    }

    @ParameterizedTest
    @CsvSource({
        "find, 3, No quarantined",
        "status, 3, No channels",
        "schema status, 1, up to date",
        "doctor, 1, ok +schema"
    })
    void theSchemaThatHasTheTablesIsNamed(String command, int exitCode, String success) throws SQLException {
        moveTheTables();

        Answer lost = run("outboxctl " + command);

        String text = lost.out() + lost.err();
        assertThat(lost.exitCode()).isEqualTo(exitCode);
        assertThat(text).contains("'public'").doesNotContainIgnoringCase("migrate");
        assertThat(run("outboxctl " + command + " " + find("--schema '[^']+'", text))
                        .out())
                .containsPattern(success);
    }

    @Test
    void aSecondOutboxCanStillBeCreated() throws SQLException {
        moveTheTables();
        assertThat(run("outboxctl schema status --schema acme").out()).contains("--schema 'My shop'", "schema migrate");

        Answer unnamed = database.outboxctl(OWNER, "schema", "migrate");
        Answer named = database.outboxctl(OWNER, "schema", "migrate", "--schema", "acme");

        assertThat(List.of(unnamed.exitCode(), named.exitCode())).containsOnly(0);
        assertThat(unnamed.err()).contains("separate outbox", "--schema 'My shop'");
        assertThat(named.err()).isEmpty();
        assertThat(database.outboxctl(OWNER, "schema", "migrate").err()).isEmpty();
    }

    private static void moveTheTables() throws SQLException {
        database.sql(
                "ALTER SCHEMA public RENAME TO \"My shop\"; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO PUBLIC");
    }

    @Test
    void theCommandFromTheStartRemovesOnlyEventsFromBeforeTheReset() throws SQLException {
        shop.maxBytes = 5;
        shop.fire("2", "[1,2,3]");
        shop.drain();
        database.sql("INSERT INTO outbox_channel (channel, shards) VALUES ('orders@billing', 1);"
                + " INSERT INTO outbox_shard (channel, shard) VALUES ('orders@billing', 0);"
                + " UPDATE outbox_quarantine SET channel = 'orders@billing';"
                + " UPDATE outbox_blocked SET channel = 'orders@billing'");
        shop.fire("1", "[1,2,3]");
        shop.fire("1", "{}");
        shop.schedule("3");
        shop.drain();

        String log = dropAndStart();
        UUID newOrder = shop.fire("1", "{}");
        shop.drain();

        assertThat(log).containsOnlyOnce("OUTBOX-135").contains("'orders'", "2 quarantined and 2 waiting");
        String preview = find("outboxctl discard .*--dry-run", log);
        succeeds(run(preview));
        shop.drain();
        assertThat(shop.published()).isEmpty();

        succeeds(run(preview.replace("--dry-run", "--yes")));
        shop.drain();
        assertThat(shop.published()).containsExactly(newOrder);
        assertThat(dropAndStart()).contains("OUTBOX-141").doesNotContain("OUTBOX-135");
    }

    /** Drops the one table that a JPA provider knows, and returns the log of the next start. */
    private static String dropAndStart() throws SQLException {
        database.sql("DROP TABLE outbox_event");
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.store");
        logger.setFilter(line -> lines.add(line.getMessage()));
        try {
            new Schema(database.source(OWNER), Schema.Mode.CREATE, TableNames.DEFAULT, Optional.of(() -> {})).dialect();
        } finally {
            logger.setFilter(null);
        }
        database.asOwner("schema", "migrate", "--roles");
        return String.join("\n", lines);
    }

    @Test
    void theRunbookRepairsAnEncryptedEvent(@TempDir Path directory) throws IOException, SQLException {
        String keys = "a:" + "A".repeat(32);
        shop.maxBytes = 5;
        UUID poison = shop.fireEncrypted("1", keys);
        shop.drain();
        shop.maxBytes = Integer.MAX_VALUE;
        Path file = directory.resolve("event.json");
        String commands = String.join(
                        "\n", requireNonNull(RunbookPage.commandsByHeading().get("Poison event")))
                .replace(" --consumer billing", "") // As the page says for an event that a broker has rejected.
                .replace(" ID ", " " + poison + " ")
                .replace("event.json", "'" + file + "'");
        Map<String, String> environment = Map.of(
                "OUTBOX_URL", database.source(OPERATOR).getUrl(), "OUTBOX_USER", OPERATOR, "OUTBOX_PAYLOAD_KEYS", keys);

        succeeds(InProcess.run(environment, arguments(find("outboxctl show .*", commands))));
        assertThat(file).hasContent("{}");
        Files.writeString(file, "[1]");
        succeeds(InProcess.run(environment, arguments(find("outboxctl repair .*", commands))));
        succeeds(run(find("outboxctl retry .*", commands)));
        shop.drain();

        byte[] published = shop.topic.get(0).message().payload().orElseThrow();
        assertThat(AesGcmProtector.withKeys(keys).reveal(published))
                .asString(UTF_8)
                .isEqualTo("[1]");
    }

    private static String find(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static Answer run(String command) {
        return database.outboxctl(OPERATOR, arguments(command));
    }

    private static String[] arguments(String command) {
        return RunbookPage.words(command).skip(1).toArray(String[]::new);
    }

    private static void succeeds(Answer answer) {
        assertThat(answer.exitCode()).as("%s", answer).isZero();
    }
}
