package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.SoftAssertionsProvider.ThrowingRunnable;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.eeoutbox.tests.serverdefaults.habits.Audits;
import org.eeoutbox.tests.serverdefaults.habits.CorrectedClock;
import org.eeoutbox.tests.serverdefaults.habits.Desk;
import org.eeoutbox.tests.serverdefaults.habits.FailedCommits;
import org.eeoutbox.tests.serverdefaults.habits.Overload;
import org.eeoutbox.tests.serverdefaults.habits.Ticket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An application's own CDI and JPA habits, on the defaults of the outbox and of the servers' pools. It needs Debian's libfaketime. */
class HabitsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Path FAKETIME = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");

    private final HttpClient client = Http.client();
    private Path directory;
    private Path clock;
    private DatabaseServer postgres;
    private Database database;
    private AppServer server;

    @BeforeEach
    void prepare() throws IOException, SQLException {
        assertThat(FAKETIME).as("the package libfaketime").exists();
        directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "HabitsIT");
        clock = Files.writeString(directory.resolve("clock"), "+0");
        postgres = Postgres.builder().fsync(false).start();
        database = new Database(postgres, "habits");
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
        postgres.close();
    }

    @Test
    void onWildFly() throws IOException {
        server = WildFly.in(directory)
                .runShell("printf '" + variables("export ") + "' >> bin/standalone.conf")
                .dataSource("java:/jdbc/habits", database.url(), postgres.user(), postgres.password())
                .deploy(war("java:/jdbc/habits"))
                .start();
        check(
                this::forcedIncrementsDoNotDeadlock,
                this::aVersionConflictKeepsItsException,
                this::nestedTransactionsDoNotExhaustThePool);
    }

    @Test
    void onPayara() throws IOException {
        startPayara();
        check();
    }

    @Test
    void onPayaraWithTheClockSetBackDuringTheStart() throws IOException {
        startPayara(CorrectedClock.class);

        assertThat(server.logText()).contains("OUTBOX-397");
        assertThat(post("open?id=second").statusCode()).isEqualTo(200);
    }

    private void startPayara(Class<?>... more) throws IOException {
        PayaraMicroBuilder builder = PayaraMicro.builder();
        fakeTime().forEach(builder::environment);
        server = builder.quickStart()
                .directory(directory)
                .library(postgres.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/habits", postgres).with("URL", database.url()))
                .deploy(war("jdbc/habits", more))
                .start();
        server.awaitLog(0, " ready in ");
    }

    @Test
    void onLiberty() throws IOException {
        server = OpenLiberty.in(directory)
                .serverXml(Servers.LIBERTY.replace(
                        "</featureManager>", "<feature>restfulWS-3.1</feature></featureManager>"))
                .file("server.env", Files.writeString(directory.resolve("server.env"), variables("")))
                .dataSource("jdbc/habits", database.url(), postgres.user(), postgres.password())
                .deploy(war("jdbc/habits"))
                .start();
        check();
    }

    /** Liberty runs EJB timers on the pool of its requests. The limit stands for busy processors, with which that pool does not grow. */
    @Test
    void onLibertyWithoutAFreeThread() throws IOException {
        int threads = 12;
        server = OpenLiberty.in(directory)
                .serverXml(Servers.LIBERTY.replace(
                        "</featureManager>",
                        "<feature>restfulWS-3.1</feature></featureManager><executor maxThreads='" + threads + "'/>"))
                .dataSource("jdbc/habits", database.url(), postgres.user(), postgres.password())
                .deploy(war("jdbc/habits", Overload.class))
                .start();
        remindTomorrow();

        assertThat(post("overload?threads=" + threads).statusCode()).isEqualTo(204);

        theReminderArrivesOnceItIsDue();
    }

    /** Reports every case that fails. The clock comes last, since it stays behind. */
    private void check(ThrowingRunnable... more) {
        SoftAssertions.assertSoftly(cases -> {
            List<ThrowingRunnable> all = new ArrayList<>(List.of(more));
            all.add(this::aFailedCommitIsAnError);
            all.add(this::aConsumerGetsNoEventThatItsQualifierExcludes);
            all.add(this::scheduledEventsComeDueAfterTheClockWentBack);
            all.forEach(each -> cases.assertThatCode(each::run).doesNotThrowAnyException());
        });
    }

    private void aFailedCommitIsAnError() throws IOException {
        assertThat(post("missing").statusCode()).isEqualTo(404);
        assertThat(post("open-and-catch?id=invalid").statusCode()).isEqualTo(500);
        assertThat(server.logText()).contains("catch the exception outside the transaction");
        assertThat(post("open?id=invalid").statusCode()).isEqualTo(400);
        assertThat(tickets("invalid")).isEmpty();

        String mapper = Files.readString(
                Path.of("src/test/java", FailedCommits.class.getName().replace('.', '/') + ".java"));
        assertThat(Path.of("../../../docs/guide/03-publishing.md"))
                .content()
                .contains(mapper.substring(mapper.indexOf("import")));
    }

    private void aConsumerGetsNoEventThatItsQualifierExcludes() {
        assertThat(post("book?id=cancelled&cancelled=true").statusCode()).isEqualTo(500);
        assertThat(post("book?id=made").statusCode()).isEqualTo(204);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(tickets("charged %")).containsExactly("charged made"));
    }

    private void forcedIncrementsDoNotDeadlock() {
        post("open?id=shared");
        List<String> answers = new ArrayList<>();
        for (int round = 0; round < 15; round++) {
            IntStream.range(0, 6)
                    .mapToObj(client -> send("change?id=shared&forced=" + (client % 2 == 0)))
                    .toList()
                    .forEach(answer -> answers.add(answer.join().body()));
        }
        List<String> failures =
                answers.stream().filter(answer -> !answer.equals("ok")).toList();

        assertThat(failures)
                .noneMatch(failure -> failure.contains("deadlock"))
                .allMatch(failure -> failure.contains("Stale"));
        assertThat(database.rows("SELECT version FROM ticket WHERE id = 'shared'"))
                .containsExactly(Integer.toString(answers.size() - failures.size()));
    }

    private void aVersionConflictKeepsItsException() {
        post("open?id=contested");

        assertThat(List.of("OPTIMISTIC_FORCE_INCREMENT", "OPTIMISTIC", "NONE"))
                .allSatisfy(lock -> assertThat(
                                post("conflict?id=contested&lock=" + lock).body())
                        .contains("OptimisticLockException"));
    }

    private void nestedTransactionsDoNotExhaustThePool() throws IOException {
        post("audit?count=16");
        await().atMost(TIMEOUT).until(() -> tickets("%audit-%").size() == 80);
        assertThat(server.logText().lines()).as("timeouts of the pool").noneMatch(line -> line.contains("IJ000453"));
    }

    private void scheduledEventsComeDueAfterTheClockWentBack() throws IOException {
        Files.writeString(clock, "-3600");
        await().atMost(TIMEOUT)
                .until(() -> Long.parseLong(post("time").body()) < System.currentTimeMillis() - 3_000_000);
        remindTomorrow();
        theReminderArrivesOnceItIsDue();
    }

    private void remindTomorrow() {
        post("remind?id=later&due=" + (System.currentTimeMillis() + 86_400_000));
    }

    /** Only the heartbeat looks for rows that other nodes have written, and this one is made due behind the node's back. */
    private void theReminderArrivesOnceItIsDue() {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ofSeconds(2))
                .until(() -> !database.rows(
                                "UPDATE outbox_waiting SET available_at = now() WHERE aggregateid = 'later' RETURNING id")
                        .isEmpty());

        await().atMost(Duration.ofMinutes(1))
                .until(() -> !tickets("reminded later").isEmpty());
    }

    private Map<String, String> fakeTime() {
        return Map.of(
                "LD_PRELOAD", FAKETIME.toString(),
                "FAKETIME_TIMESTAMP_FILE", clock.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1");
    }

    private String variables(String prefix) {
        return fakeTime().entrySet().stream().map(each -> prefix + each + "\n").collect(Collectors.joining());
    }

    private List<String> tickets(String pattern) {
        return database.rows("SELECT id FROM ticket WHERE id LIKE '" + pattern + "'");
    }

    private HttpResponse<String> post(String action) {
        return send(action).join();
    }

    private CompletableFuture<HttpResponse<String>> send(String action) {
        HttpRequest request = HttpRequest.newBuilder(server.uri().resolve("habits/api/desk/" + action))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    private Path war(String dataSource, Class<?>... more) throws IOException {
        War war = War.create(directory.resolve("habits.war"))
                .withLibrariesOf(Path.of("target/libraries.war"), jar -> true)
                .withResource("META-INF/persistence.xml", Application.UNIT.formatted(dataSource, ""))
                .withClass(Audits.class)
                .withClass(Desk.class)
                .withClass(FailedCommits.class)
                .withClass(Ticket.class);
        for (Class<?> each : more) {
            war = war.withClass(each);
        }
        return war.path();
    }
}
