package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.KafkaBroker;
import org.jspecify.annotations.Nullable;

/** The ordinary application on Quarkus, with the additions in src/test/shop, and the Kafka that Quarkus's own channel needs. */
final class QuarkusShop implements AutoCloseable {

    /** The channels whose consumers are EJBs, or call one. */
    static final Set<Channel> NEED_EJB = EnumSet.of(
            Channel.STATELESS,
            Channel.CALLS_STATELESS,
            Channel.SINGLETON,
            Channel.READ_SINGLETON,
            Channel.CALLS_SINGLETON);

    private static final String PACKAGE = "org/eeoutbox/tests/serverdefaults/shop";
    private static @Nullable QuarkusProject built;

    final KafkaBroker kafka = KafkaBroker.builder().fast().start();
    final Database database;
    private final List<String> settings = new ArrayList<>();
    private QuarkusProcess process;

    QuarkusShop(Database database, Stream<String> more) {
        this.database = database;
        settings.add("quarkus.datasource.jdbc.url=" + database.url());
        settings.add("quarkus.datasource.username=" + database.server.user());
        settings.add("quarkus.datasource.password=" + database.server.password());
        settings.add("kafka.bootstrap.servers=" + kafka.bootstrapServers());
        Stream.of(Channel.values())
                .flatMap(channel -> channel.settings(false).lines())
                .forEach(settings::add);
        more.forEach(settings::add);
        kafka.createTopic("news", 1);
    }

    /** Only the annotations for EJBs and JNDI are replaced. */
    private static synchronized QuarkusProject project() throws IOException {
        if (built == null) {
            QuarkusProject project = QuarkusProject.copyOf(Path.of("src/test/shop"));
            try (Stream<Path> files = Files.list(Path.of("../server-defaults/src/test/java", PACKAGE))) {
                for (Path file : files.toList()) {
                    project.write(
                            "src/main/java/" + PACKAGE + "/" + file.getFileName(),
                            Files.readString(file)
                                    .replaceAll("import jakarta.ejb.*|@Lock\\(.*", "")
                                    .replaceAll(
                                            "@(Stateless|Singleton)", "@jakarta.enterprise.context.ApplicationScoped")
                                    .replaceAll("@Resource\\(.*", "@jakarta.inject.Inject"));
                }
            }
            assertThat(project.maven("package")).doesNotContainPattern("WARN.*(?i:outbox)");
            built = project;
        }
        return built;
    }

    /** Starts it on the empty database. */
    QuarkusProcess create() throws IOException {
        try (Connection connection = DriverManager.getConnection(
                        database.url(), database.server.user(), database.server.password());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE effect (id serial, consumer text, aggregate text, number integer)");
        } catch (SQLException e) {
            throw new IOException(e);
        }
        process = startAnother("quarkus.hibernate-orm.schema-management.strategy=create");
        return process;
    }

    QuarkusProcess startAnother(String... more) throws IOException {
        return QuarkusProcess.start(
                project(), Stream.concat(settings.stream(), Stream.of(more)).toList());
    }

    QuarkusProcess process() {
        return process;
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3));
    }

    void call(String action, String form) {
        assertThat(process.post("singly/extras/" + action, form).statusCode()).isEqualTo(200);
    }

    /** Fires an event for each id, and waits until the channel and its consumers' parked events have drained. */
    void deliver(String channel, String... ids) {
        call(channel, "id=" + String.join(",", ids));
        String pending = "SELECT channel FROM outbox_event UNION SELECT channel FROM outbox_waiting";
        eventually().until(() -> database.rows(pending).stream().noneMatch(each -> each.startsWith(channel)));
    }

    /** The consumers and numbers that have taken effect for an aggregate. */
    List<String> effects(String aggregate) {
        return database.rows(
                "SELECT consumer, number FROM effect WHERE aggregate = '" + aggregate + "' ORDER BY consumer, id");
    }

    void assertThatQuarkussOwnChannelWorks() {
        call("news", "id=Open");

        eventually()
                .untilAsserted(() -> assertThat(
                                process.get("singly/remote/mails?channel=news").body())
                        .isEqualToIgnoringNewLines("Open"));
    }

    /** Kills the process once some parcels have taken effect, and again until a kill has left others without effect. */
    void assertThatEffectsSurviveAKill() throws IOException {
        String ids = IntStream.range(0, 40).mapToObj(i -> "load-" + i).collect(Collectors.joining(","));
        String all = " FROM effect WHERE aggregate LIKE 'load-%'";
        int rounds = 0;
        int outstanding = 0;
        for (int kills = 1; kills <= 5 && outstanding == 0; kills++) {
            while (rounds < 25 * kills || database.rows("SELECT id" + all).isEmpty()) {
                call("send", "id=" + ids + "&number=" + ++rounds);
            }
            process.kill();
            outstanding = 2 * 40 * rounds - database.rows("SELECT id" + all).size();
            process = startAnother();
        }
        int expected = 2 * 40 * rounds;
        assertThat(outstanding).as("effects outstanding at the kill").isPositive();

        eventually()
                .pollInterval(Duration.ofMillis(500))
                .until(() -> database.rows("SELECT id" + all).size() >= expected
                        && database.rows("SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting")
                                .isEmpty());
        String numbers =
                IntStream.rangeClosed(1, rounds).mapToObj(Integer::toString).collect(Collectors.joining(","));
        assertThat(database.rows(
                        "SELECT string_agg(number::text, ',' ORDER BY id)" + all + " GROUP BY consumer, aggregate"))
                .hasSize(2 * 40)
                .containsOnly(numbers);
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
        kafka.close();
    }
}
