package org.eeoutbox.bench.suite.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;

/** Assembles the application of {@code bin/bench isolation} with one version's jars, and starts it on a server's default pool. */
@NullMarked
final class IsolationApplication {

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="bench">
                <jta-data-source>%s</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    /** The context root, with its slash. */
    static final String ROOT = "bench-isolation/";

    static final Path CLASSES = Path.of("benchmarks/app/target/bench-isolation.war");

    /** Each channel makes four calls at once. The outage's four attempts last 6 to 12 seconds. */
    private static final String SETTINGS = """
            outbox.consumer.concurrency=4
            outbox.consumer.retry1.on-failure=retry
            outbox.consumer.retry2.on-failure=retry
            outbox.consumer.retry3.on-failure=retry
            outbox.consumer.retry4.on-failure=retry
            outbox.consumer.batched.batch-size=50
            outbox.consumer.slow@payments.park-slower-than=500ms
            outbox.consumer.outage.attempts.max=4
            outbox.consumer.outage.attempts.min-delay=4s
            outbox.consumer.outage.attempts.max-delay=4s
            """;

    private final Postgres postgres;
    private final Database database;
    private final Path directory;
    private final War war;

    /** @param moreSettings lines of microprofile-config.properties */
    IsolationApplication(Postgres postgres, String name, Path checkout, String moreSettings)
            throws SQLException, IOException {
        this.postgres = postgres;
        database = Database.create(postgres, name).withOutbox();
        database.execute("""
                CREATE TABLE stock AS SELECT 100 AS quantity;
                CREATE TABLE order_log (id bigserial, step text, order_id text, change integer);
                """);
        directory =
                Files.createDirectories(Path.of("benchmarks/target/run", name).toAbsolutePath());
        String settings = SETTINGS + moreSettings;
        war = War.copy(CLASSES, directory)
                .withResource("META-INF/microprofile-config.properties", settings)
                .withLibrariesOf(checkout.resolve(Checkout.QUICKSTART_WAR), jar -> true)
                .withLibrariesOf(
                        checkout.resolve(Checkout.APP_WAR),
                        jar -> jar.matches("(outbox-kafka|outbox-connector-support|kafka-clients|slf4j-api)-.*"));
    }

    Database database() {
        return database;
    }

    AppServer onPayara(PaymentService service) throws IOException {
        String dataSource = "jdbc/shop";
        PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .jvmArgument("-Xmx1g")
                .systemProperty("bench.service", service.address())
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(JdbcResource.of(dataSource, postgres).with("URL", url()))
                .deploy(withUnit(dataSource))
                .start();
        try {
            server.awaitReady(server.uri().resolve(ROOT + "index.html"), Duration.ofMinutes(5));
        } catch (RuntimeException e) {
            server.kill();
            throw e;
        }
        return server;
    }

    AppServer onWildFly(PaymentService service) throws IOException {
        String dataSource = "java:/jdbc/shop";
        return WildFly.in(directory)
                .systemProperty("bench.service", service.address())
                .dataSource(dataSource, url(), postgres.user(), postgres.password())
                .deploy(withUnit(dataSource))
                .start();
    }

    private String url() {
        return "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + database.name();
    }

    private Path withUnit(String dataSource) throws IOException {
        return war.withResource("META-INF/persistence.xml", UNIT.formatted(dataSource))
                .path();
    }
}
