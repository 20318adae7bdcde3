package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.War;

/** One deployment of the shop, on a database of its own. */
final class Application {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PACKAGE = Application.class.getPackageName() + ".shop";

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String UNPROCESSED = " UNION ALL SELECT NULL FROM outbox_published WHERE channel = '%1$s'"
            + " HAVING count(*) > (SELECT count(*) FROM outbox_inbox WHERE consumer = '%1$s')"
            + " + (SELECT count(*) FROM outbox_quarantine WHERE channel LIKE '%1$s@%%')";

    static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>%s</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
                %s
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
                </properties>
              </persistence-unit>
            </persistence>
            """;

    /** Has an effect only in a unit that names it. */
    private static final String UNCACHED_CONTRACTS = """
            <entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.0">
              <entity class="org.eeoutbox.tests.serverdefaults.shop.Contract" cacheable="false"/>
            </entity-mappings>
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String WEB = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <resource-ref>
                <res-ref-name>jdbc/shop</res-ref-name>
                <res-type>javax.sql.DataSource</res-type>
                <res-auth>Container</res-auth>
                <lookup-name>%s</lookup-name>
              </resource-ref>
            </web-app>
            """;

    final String name;
    final Database database;
    private final boolean batches;
    private final HttpClient client = Http.client();

    /** Whether events go through a broker, so that the outbox is empty before they have taken effect. */
    boolean behindBroker;

    private URI remote;
    private Instant deadline = Instant.now();

    Application(DatabaseServer server, boolean batches) throws SQLException {
        this.name = batches ? "batches" : "singly";
        this.batches = batches;
        this.database = new Database(server, name);
    }

    /** Writes the WAR. The cache mode is an element of persistence.xml, or empty. */
    Path assemble(Path directory, String dataSource, String cacheMode) throws IOException {
        War war = War.create(directory.resolve(name + ".war"))
                .withLibrariesOf(Path.of("target/libraries.war"), jar -> true)
                .withFile("WEB-INF/web.xml", WEB.formatted(dataSource))
                .withResource("META-INF/persistence.xml", UNIT.formatted(dataSource, cacheMode))
                .withResource("META-INF/uncached-contracts.xml", UNCACHED_CONTRACTS)
                .withResource(
                        "META-INF/microprofile-config.properties",
                        Stream.of(Channel.values())
                                .map(channel -> channel.settings(batches))
                                .collect(Collectors.joining()));
        try (Stream<Path> files = Files.list(Path.of("target/test-classes", PACKAGE.replace('.', '/')))) {
            for (String file : files.map(each -> each.getFileName().toString()).toList()) {
                if (!file.contains("$")) {
                    war.withClass(Class.forName(PACKAGE + "." + file.replace(".class", "")));
                }
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
        return war.path();
    }

    /** Fills the tables and the shared cache, and waits until the relay has delivered an order with the number 0. */
    void open(URI server) throws IOException, SQLException {
        remote = server.resolve(name + "/remote/");
        fire(Channel.ORDERS, 0, 0);
        awaitDrained(Channel.ORDERS);
        database.fill();
        call("browse");
    }

    boolean hasSharedCache() {
        return Boolean.parseBoolean(call("cached"));
    }

    /** Commits all events of a channel at once, so that the relay finds them as a backlog. */
    void fire(Channel channel) {
        fire(channel, 1, channel.events);
    }

    void fire(Channel channel, int first, int last) {
        call("fire?channel=%s&first=%d&last=%d&aggregates=%d"
                .formatted(channel.id(), first, last, channel.aggregates()));
        deadline = Instant.now().plus(TIMEOUT);
    }

    /** Waits until each event is published or quarantined. All channels share a deadline, from the last event on. */
    void awaitDrained(Channel channel) {
        awaitDrained(channel.id());
    }

    void awaitDrained(String channel) {
        String withCopies = " WHERE channel = '%1$s' OR channel LIKE '%1$s@%%'".formatted(channel);
        String query = "SELECT id FROM outbox_event" + withCopies + " UNION ALL SELECT id FROM outbox_waiting"
                + withCopies + (behindBroker && !channel.contains("@") ? UNPROCESSED.formatted(channel) : "");
        if (!database.rows(query).isEmpty()) {
            await(channel + " of " + name + " drains")
                    .atMost(Duration.ofSeconds(Math.max(
                            1, Duration.between(Instant.now(), deadline).toSeconds())))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> database.rows(query).isEmpty());
        }
    }

    /** The condition for a channel's quarantined events, which are the consumer's parked copies. */
    String quarantinedOf(Channel channel) {
        return "channel LIKE '" + channel.id() + "@%'";
    }

    List<String> mails(Channel channel) {
        return call("mails?channel=" + channel.id()).lines().toList();
    }

    private String call(String action) {
        HttpRequest request = HttpRequest.newBuilder(remote.resolve(action))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
