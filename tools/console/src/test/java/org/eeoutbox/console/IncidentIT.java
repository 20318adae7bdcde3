package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Incidents in a browser, on Payara Micro and PostgreSQL with the production roles. After each step, the console and
 * outboxctl must agree with the consumers' own tables. Needs Chromium, like {@link PayaraIT}.
 */
class IncidentIT {

    private static Path directory;
    private static Postgres postgres;
    private static KafkaBroker kafka;
    private static PayaraMicro server;
    private static URI console;

    private Browser browser;
    private String order;
    private String prefix;

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException, SQLException {
        directory = temporary;
        postgres = Postgres.start();
        outboxctl(postgres.user(), "schema", "migrate");
        execute(outboxctl(postgres.user(), "schema", "print", "--roles"));
        execute("""
                CREATE TABLE invoice (number serial, order_id text, quantity integer);
                CREATE TABLE shipment (number serial, order_id text, quantity integer);
                CREATE TABLE outage (since timestamp);
                CREATE USER shop IN ROLE outbox_application, outbox_relay, outbox_operator;
                CREATE USER oncall IN ROLE outbox_operator;
                GRANT ALL ON invoice, shipment, outage, invoice_number_seq, shipment_number_seq TO shop
                """);
        kafka = KafkaBroker.builder()
                .directory(directory.resolve("kafka"))
                .fast()
                .start();
        kafka.createTopic("web-orders", 1);
        server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(JdbcResource.of("jdbc/shop", postgres).with("user", "shop"))
                .deploy(ShopWar.withTwoConsumers(directory, kafka.bootstrapServers()))
                .start();
        console = server.uri().resolve("/shop/outbox-console/");
        server.awaitReady(console.resolve("../checkout"), Duration.ofMinutes(6));
    }

    @AfterEach
    void closeTheBrowser() throws IOException {
        Files.write(Path.of("target/incident.log"), Files.readAllBytes(server.log()));
        if (browser != null) {
            browser.close();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {server, kafka, postgres}) {
            if (each != null) {
                each.close();
            }
        }
    }

    /** Billing rejects both events, and shipping takes both. The consumers behind Kafka have the prefix. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"local, 42, ''", "kafka, 43, web-"})
    void thePageAndOutboxctlAgreeWithTheEffects(String route, String order, String prefix) throws Exception {
        this.order = order;
        this.prefix = prefix;
        browser = new Browser();
        browser.logIn(console, "admin", Client.PASSWORD);

        place(order, -2, 0);
        agree("", "-2 0", "2 billing waiting", "2 shipping processed", "1 billing quarantined", "1 shipping processed");
        browser.expand("Stack trace");
        assertThat(browser.text("main")).contains("2 attempts", "must be positive, but is -2", "Billing.store(");
        assertThat(inspect(route + "-quarantined")).contains("attempts   2", "but is -2", "Billing.store(");
        browser.check(route + "-quarantined");

        repair();
        agree(
                "2",
                "-2 0",
                "2 billing quarantined",
                "2 shipping processed",
                "1 billing processed",
                "1 shipping processed");
        browser.check(route + "-repaired");
        inspect(route + "-repaired");

        browser.activate("Discard");
        browser.type("reason", "OPS-18: ordered by mistake");
        browser.activate("Discard");
        agree(
                "2",
                "-2 0",
                "2 billing discarded",
                "2 shipping processed",
                "1 billing processed",
                "1 shipping processed");
        assertThat(List.of(browser.text("main"), inspect(route + "-discarded")))
                .allSatisfy(text -> assertThat(text).contains("repair", "republish", "OPS-17", "discard", "OPS-18"));
        browser.check(route + "-discarded");

        checkTheEventsOwnPages(route);
        reprocess(route);
    }

    /** Billing's payment service is down. The second order has no failed event, so only the pause can hold it back. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"local, 7, ''", "kafka, 8, web-"})
    void aPausedConsumerCatchesUpInOrder(String route, String customer, String prefix) throws Exception {
        this.prefix = prefix;
        String failed = customer + "0";
        String later = customer + "1";
        String billing = prefix + "billing on " + prefix + "orders";
        browser = new Browser();
        browser.logIn(console, "admin", Client.PASSWORD);
        place(failed, 1);
        awaitEffects("invoice", failed, "1");

        execute("INSERT INTO outage VALUES (now())");
        place(failed, 2);
        eventually().untilAsserted(() -> assertThat(failures(customer)).containsExactly(failed + " 2"));
        pause(billing);
        place(failed, 3, 4, 5);
        place(later, 1, 2, 3);
        awaitEffects("shipment", failed, "1 2 3 4 5");
        awaitEffects("shipment", later, "1 2 3");
        checkThePausedOverview(route);

        execute("DELETE FROM outage");
        republishSelected(route, failed);
        place(later, 4);
        awaitEffects("shipment", later, "1 2 3 4");
        assertThat(failures(customer)).isEmpty();
        assertThat(List.of(effects("invoice", failed), effects("invoice", later)))
                .containsExactly("1", "");

        browser.open(console);
        browser.activateLabelled("Resume " + billing);
        browser.type("reason", "OPS-21: it is back");
        browser.activate("Resume consumer");
        place(later, 5);
        awaitEffects("invoice", failed, "1 2 3 4 5");
        awaitEffects("invoice", later, "1 2 3 4 5");
        awaitEffects("shipment", later, "1 2 3 4 5");
        assertThat(rows(
                        "SELECT action FROM outbox_audit WHERE actor = 'admin' AND reason LIKE 'OPS-21%' AND channel = '"
                                + prefix + "orders@" + prefix + "billing' ORDER BY at"))
                .containsExactly("pause-consumer", "republish", "resume-consumer");
        eventually().untilAsserted(() -> {
            browser.open(console);
            assertThat(browser.strings("[...document.querySelectorAll('nav .badge')]"))
                    .isEmpty();
        });
    }

    private void pause(String consumer) {
        browser.open(console);
        browser.activateLabelled("Pause " + consumer);
        browser.type("reason", "OPS-21: the payment service is down");
        browser.activate("Preview");
        assertThat(browser.text("main")).contains("Nothing has changed yet", "the other consumers go on");
        browser.activate("Pause consumer");
        eventually()
                .untilAsserted(() -> assertThat(new String(Files.readAllBytes(server.log()), UTF_8))
                        .containsPattern("OUTBOX-370 .*'" + prefix + "billing'"));
    }

    private void checkThePausedOverview(String route) throws IOException {
        browser.resize(1280, 800);
        browser.open(console);
        browser.toggle("refresh");
        assertThat(browser.text("nav")).contains("1 paused");
        assertThat(browser.text(".consumer:has(.paused)")).contains(prefix + "billing");
        assertThat(browser.text(".consumer:has(.paused) + .diagnosis"))
                .contains("by admin", "the payment service is down");
        assertThat(browser.holds(
                        "document.querySelector('.charts').getBoundingClientRect().bottom + scrollY < innerHeight"))
                .as("The charts are above the fold")
                .isTrue();
        browser.check(route + "-paused");
    }

    private void republishSelected(String route, String id) throws IOException {
        browser.open(console.resolve("events"));
        browser.select("Select " + prefix + "item.ordered of order " + id);
        browser.type("reason", "OPS-21: it is back");
        browser.check(route + "-selected");
        browser.activate("Retry selected");
        assertThat(browser.text("main")).contains("would affect 1 of 1", "for " + prefix + "billing");
        browser.check(route + "-selection");
        browser.activate("Retry selected");
    }

    /** The orders of a customer's events that have used attempts, each with their number. */
    private static List<String> failures(String customer) throws SQLException {
        String ofCustomer = " WHERE attempts > 0 AND aggregateid LIKE '" + customer + "_'";
        return rows("SELECT aggregateid || ' ' || attempts FROM outbox_quarantine" + ofCustomer
                + " UNION ALL SELECT aggregateid || ' waits' FROM outbox_waiting" + ofCustomer);
    }

    private static void awaitEffects(String table, String id, String quantities) {
        eventually()
                .untilAsserted(() -> assertThat(effects(table, id)).as(table).isEqualTo(quantities));
    }

    private static String effects(String table, String id) throws SQLException {
        return String.join(
                " ", rows("SELECT quantity FROM " + table + " WHERE order_id = '" + id + "' ORDER BY number"));
    }

    private void repair() {
        browser.activate("Repair");
        browser.type("reason", "OPS-17: wrong sign");
        browser.activate("Open editor");
        browser.type("payload", "{\"order\":\"" + order + "\",\"quantity\":2}");
        browser.activate("Preview repair");
        browser.activate("Save repair");
        browser.activate("Retry now");
    }

    private void checkTheEventsOwnPages(String route) throws IOException, SQLException {
        find(eventId(2));
        assertThat(browser.text("[data-consumer$=billing] .badge")).isEqualTo("discarded");
        assertThat(browser.greenTexts()).containsExactly("processed");
        browser.check(route + "-discarded-event");

        find(eventId(1));
        browser.expand("More");
        browser.activate("Audit entries");
        assertThat(browser.text("table")).contains("repair", "republish", "OPS-17");
    }

    /** Billing gets the repaired content again from the console, and shipping its event from outboxctl. */
    private void reprocess(String route) throws Exception {
        find(eventId(1));
        browser.expand("More");
        browser.activate("Reprocess");
        browser.type("consumer", prefix + "billing");
        browser.type("reason", "OPS-19: the invoice was lost");
        browser.activate("Preview");
        assertThat(browser.text("main")).contains("Nothing has changed yet", "effect will happen again");
        assertThat(rows("SELECT reason FROM outbox_audit WHERE action = 'reprocess' AND aggregateid = '" + order + "'"))
                .isEmpty();
        browser.check(route + "-reprocess");
        browser.activate("Reprocess");
        operate("reprocess", eventId(2), "--consumer", prefix + "shipping", "--reason", "OPS-20", "--yes");

        agree(
                "2 2",
                "-2 0 0",
                "2 billing discarded",
                "2 shipping processed",
                "2 shipping again processed",
                "1 billing processed",
                "1 billing again processed",
                "1 shipping processed");
        inspect(route + "-reprocessed");
        browser.check(route + "-reprocessed");
    }

    /** Waits for the states, given newest event first. Each one that is processed must then have its row, and only those be green. */
    private void agree(String invoices, String shipments, String... states) throws IOException, SQLException {
        eventually().untilAsserted(() -> assertThat(statesInOutboxctl()).containsExactly(states));
        find(order);
        assertThat(browser.strings("""
                        [...document.querySelectorAll('[data-consumer]')].map(row => [
                          row.closest('section').querySelector('h2').innerText.match(/#(\\d+)/)[1],
                          row.dataset.consumer.replace(arguments[0], '') + (row.matches('.again') ? ' again' : ''),
                          row.querySelector('.badge').innerText].join(' '))
                          .sort((a, b) => parseInt(b) - parseInt(a)) // The page has its blocker first.
                        """, prefix)).containsExactly(states);
        assertThat(browser.greenTexts()).isNotEmpty().allMatch(text -> text.endsWith("processed"));
        assertEffects("invoice", invoices, "billing", states);
        assertEffects("shipment", shipments, "shipping", states);
    }

    private void assertEffects(String table, String quantities, String consumer, String... states) throws SQLException {
        List<String> rows = rows("SELECT quantity FROM " + table + " WHERE order_id = '" + order + "' ORDER BY number");
        assertThat(String.join(" ", rows)).as(table).isEqualTo(quantities);
        assertThat(Stream.of(states).filter(state -> state.contains(consumer) && state.endsWith("processed")))
                .hasSameSizeAs(rows);
    }

    private List<String> statesInOutboxctl() throws IOException {
        List<String> states = new ArrayList<>();
        JsonObject aggregate =
                Client.parse(operate("inspect", order, "--output", "json")).getJsonObject("aggregate");
        for (JsonObject event : aggregate.getJsonArray("events").getValuesAs(JsonObject.class)) {
            for (JsonObject consumer : event.getJsonArray("consumers").getValuesAs(JsonObject.class)) {
                String name = event.getInt("sequence") + " "
                        + consumer.getString("name").replaceFirst(prefix, "");
                states.add(name + " " + consumer.getString("state"));
                if (consumer.get("reprocessing") instanceof JsonObject request) {
                    states.add(name + " again " + request.getString("state"));
                }
            }
        }
        return states;
    }

    /** Keeps the output beside the screenshots. */
    private String inspect(String name) throws IOException {
        String text = operate("inspect", order);
        Files.writeString(Files.createDirectories(Path.of("target/screenshots")).resolve(name + ".txt"), text);
        return text;
    }

    private void find(String id) {
        browser.open(console);
        browser.type("id", id);
        browser.activate("Find");
    }

    private void place(String id, int... quantities) {
        Client customer = new Client(console, "");
        for (int quantity : quantities) {
            String path = "../checkout?order=" + id + "&quantity=" + quantity + "&web=" + !prefix.isEmpty();
            assertThat(customer.send(customer.form(path, Map.of())).status()).isEqualTo(204);
        }
    }

    private String eventId(int sequence) throws SQLException {
        return rows("SELECT id FROM outbox_published WHERE channel NOT LIKE '%@%' AND aggregateid = '" + order
                        + "' AND sequence = " + sequence)
                .get(0);
    }

    private static String operate(String... arguments) throws IOException {
        return outboxctl("oncall", arguments);
    }

    private static String outboxctl(String user, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Outboxctl.class.getName()));
        words.addAll(List.of(arguments));
        words.add("--url=postgres://" + user + "@localhost:" + postgres.port() + "/postgres");
        // The JVM reports options that it takes from the environment.
        return Command.run(directory, words).replaceAll("(?m)^(NOTE: )?Picked up .*\\R", "");
    }

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(500)).atMost(ServerContract.TIMEOUT);
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection()) {
            Sql.verbatim(connection).execute(sql);
        }
    }

    private static List<String> rows(String query) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }
}
