package org.eeoutbox.console;

import com.github.difflib.DiffUtils;
import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.console.billing.Billing;
import org.eeoutbox.console.billing.OrderPlaced;
import org.eeoutbox.console.billing.Orders;
import org.eeoutbox.console.billing.Refunds;
import org.eeoutbox.console.incident.Checkout;
import org.eeoutbox.console.incident.Order;
import org.eeoutbox.console.incident.Shipping;
import org.eeoutbox.console.incident.TaxedShop;
import org.eeoutbox.console.mdb.Invoice;
import org.eeoutbox.console.roles.Invoices;
import org.eeoutbox.console.roles.WithoutRole;
import org.eeoutbox.console.shop.FormLogin;
import org.eeoutbox.console.shop.Ledger;
import org.eeoutbox.console.shop.Login;
import org.eeoutbox.console.shop.OtherUsers;
import org.eeoutbox.console.shop.PaymentReceived;
import org.eeoutbox.console.shop.Payments;
import org.eeoutbox.console.shop.Shop;
import org.eeoutbox.console.shop.ShopTenants;
import org.eeoutbox.console.shop.Warehouse;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.War;

/** Applications with the console, on the server's default data source. */
final class ShopWar {

    static final Path EXAMPLE = Path.of("../../examples/quickstart");
    static final String WITH_RELAY = "(outbox-(api|jpa|hibernate|ejb-relay)|uuid-creator)-.*";

    private static final String WITHOUT_RELAY = "(outbox-(api|jpa)|uuid-creator)-.*";

    private static final String OWN_DATA_SOURCE = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>jdbc/shop</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    private ShopWar() {}

    /** Has the documented login, and the starter's jars that match a pattern. */
    static Path secured(Path directory, String libraries) throws IOException {
        return shop(directory, libraries).path();
    }

    /** The same with a tenant and two listed stores. */
    static Path withTenants(Path directory) throws IOException {
        return shop(directory, WITH_RELAY)
                .withClass(ShopTenants.class)
                .withLibrary(Classpath.jar("org.h2.Driver"))
                .path();
    }

    private static War shop(Path directory, String libraries) throws IOException {
        War war = base(directory.resolve("shop.war"), libraries, "outbox.attempts.max=1");
        for (Class<?> type :
                List.of(Shop.class, Payments.class, PaymentReceived.class, Ledger.class, OtherUsers.class)) {
            war.withClass(type);
        }
        Manual.CONSOLE.compile("Login", war, "shop");
        return war;
    }

    /** Sends orders through Kafka to a consumer that parks what it cannot bill. Uses the data source jdbc/shop. */
    static Path withKafka(Path directory, String bootstrapServers) throws IOException {
        War war = base(directory.resolve("shop.war"), ".*", """
                console.password=%s
                kafka.bootstrap.servers=%s
                outbox.attempts.max=2
                outbox.attempts.min-delay=10ms
                mp.messaging.outgoing.orders-out.connector=outbox-kafka
                mp.messaging.outgoing.orders-out.topic=orders
                mp.messaging.incoming.orders.connector=smallrye-kafka
                mp.messaging.incoming.orders.group.id=billing
                mp.messaging.incoming.refunds.connector=outbox-kafka
                mp.messaging.incoming.refunds.group.id=refunds
                outbox.consumer.refunds.on-failure=retry
                outbox.consumer.orders.on-failure=quarantine
                outbox.inbox.billing.order=reject
                """.formatted(Client.PASSWORD, bootstrapServers))
                .withResource("META-INF/persistence.xml", OWN_DATA_SOURCE);
        for (Class<?> type :
                List.of(Shop.class, Login.class, Orders.class, OrderPlaced.class, Billing.class, Refunds.class)) {
            war.withClass(type);
        }
        return war.path();
    }

    /** Has two consumers that park, each on a local channel and behind Kafka. Uses existing tables in jdbc/shop. */
    static Path withTwoConsumers(Path directory, String bootstrapServers) throws IOException {
        War war = base(directory.resolve("shop.war"), ".*", """
                console.password=%s
                kafka.bootstrap.servers=%s
                outbox.schema=validate
                outbox.attempts.max=2
                outbox.attempts.min-delay=10ms
                mp.messaging.outgoing.web-orders-out.connector=outbox-kafka
                mp.messaging.outgoing.web-orders-out.topic=web-orders
                mp.messaging.incoming.web-orders.connector=outbox-kafka
                mp.messaging.incoming.web-orders.group.id=shop
                """.formatted(Client.PASSWORD, bootstrapServers))
                .withResource("META-INF/persistence.xml", OWN_DATA_SOURCE);
        for (Class<?> type : List.of(
                Shop.class,
                Login.class,
                Checkout.class,
                Order.class,
                org.eeoutbox.console.incident.Billing.class,
                Shipping.class)) {
            war.withClass(type);
        }
        return war.path();
    }

    /** Has only local channels, with the defaults of the guides. */
    static Path withTaxService(Path directory) throws IOException {
        War war = base(directory.resolve("shop.war"), ".*", "console.password=" + Client.PASSWORD)
                .withResource("META-INF/persistence.xml", OWN_DATA_SOURCE);
        for (Class<?> type : List.of(Shop.class, Login.class, TaxedShop.class)) {
            war.withClass(type);
        }
        return war.path();
    }

    /** Has the local starter and no login yet. Uses the data source jdbc/shop. */
    static War local(Path directory) throws IOException {
        War war = base(directory.resolve("shop.war"), "(?!)", "")
                .withLibrariesOf(
                        Path.of("../../integration-tests/servers/quickstart-local/target/shop.war"), jar -> true)
                .withResource("META-INF/persistence.xml", OWN_DATA_SOURCE);
        for (Class<?> type : List.of(Shop.class, Payments.class, PaymentReceived.class, Ledger.class)) {
            war.withClass(type);
        }
        return war;
    }

    /** Sends orders to the queue jms/orders, which a message-driven bean reads. */
    static Path withMessageDrivenBean(Path directory) throws IOException {
        War war = base(directory.resolve("shop.war"), "(?!.*(kafka|zstd|lz4|snappy)).*", """
                console.password=%s
                mp.messaging.outgoing.orders.connector=outbox-jms
                mp.messaging.outgoing.orders.destination=jms/orders
                mp.messaging.outgoing.orders.message-type=text
                """.formatted(Client.PASSWORD))
                .withLibrary(Classpath.jar("org.eeoutbox.jms.JmsLog"))
                .withLibrary(Classpath.connectorSupport())
                .withResource("META-INF/persistence.xml", """
                        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                          <persistence-unit name="shop">
                            <mapping-file>META-INF/outbox-orm.xml</mapping-file>
                            <properties>
                              <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
                            </properties>
                          </persistence-unit>
                        </persistence>
                        """);
        for (Class<?> type : List.of(
                Shop.class,
                Login.class,
                Invoice.class,
                org.eeoutbox.console.mdb.Orders.class,
                org.eeoutbox.console.mdb.Billing.class)) {
            war.withClass(type);
        }
        return war.path();
    }

    /** Has the consumers of {@link Warehouse}, the starter's jars that match a pattern, and further ones. */
    static Path receiving(Path directory, String libraries, List<Path> more, String config) throws IOException {
        War war = base(directory.resolve("shop.war"), libraries, "console.password=" + Client.PASSWORD + "\n" + config);
        for (Class<?> type : List.of(Shop.class, Login.class, Warehouse.class)) {
            war.withClass(type);
        }
        for (Path jar : more) {
            war.withLibrary(jar);
        }
        return war.path();
    }

    /** Has neither a login nor a relay. */
    static Path unsecured(Path directory) throws IOException {
        return base(directory.resolve("unsecured.war"), WITHOUT_RELAY, "outbox.relay=off")
                .path();
    }

    static Path withFormLogin(Path directory) throws IOException {
        return base(directory.resolve("form.war"), WITHOUT_RELAY, "outbox.relay=off")
                .withClass(FormLogin.class)
                .withClass(OtherUsers.class)
                .withFile("login.html", "Please log in")
                .path();
    }

    /** Logs in the server's own users, and uses nothing of Jakarta Security. */
    static Path withRealmLogin(Path directory) throws IOException {
        return withRealmLogin(base(directory.resolve("realm.war"), WITHOUT_RELAY, "outbox.relay=off"));
    }

    /** The shop with its relay, and the login that the manual gives for Open Liberty. */
    static Path securedByRealm(Path directory) throws IOException {
        War war = base(directory.resolve("shop.war"), WITH_RELAY, "");
        for (Class<?> type : List.of(Shop.class, Payments.class, PaymentReceived.class, Ledger.class)) {
            war.withClass(type);
        }
        return withRealmLogin(war);
    }

    /** Has the consumer of docs/topics/security.md and one without a role, which both call a protected EJB. Has no login yet. */
    static War withRoles(Path directory) throws IOException {
        War war = base(directory.resolve("roles.war"), "(?!)", "")
                .withLibrariesOf(
                        Path.of("../../integration-tests/servers/quickstart-local/target/shop.war"), jar -> true);
        for (Class<?> type : List.of(
                Shop.class,
                Invoices.class,
                WithoutRole.class,
                org.eeoutbox.console.roles.Orders.class,
                org.eeoutbox.console.roles.OrderPlaced.class)) {
            war.withClass(type);
        }
        Manual.SECURITY.compile(
                "Billing", war, Invoices.class.getPackageName(), Invoices.class, Incoming.class, Idempotent.class);
        return war;
    }

    static Path withRealmLogin(War war) throws IOException {
        return war.withFile("WEB-INF/web.xml", Manual.CONSOLE.block("<login-config>"))
                .path();
    }

    /** Has no login yet. Takes its jars from the class path, so that the smoke tier can build it. */
    static War withoutRelay(Path path, String config) throws IOException {
        War war = withConsole(War.create(path), "outbox.relay=off\n" + config)
                .withLibrary(Classpath.jarOfResource("META-INF/outbox-orm.xml"));
        for (String type :
                List.of(Idempotent.class.getName(), Schema.class.getName(), "com.github.f4b6a3.uuid.UuidCreator")) {
            war.withLibrary(Classpath.jar(type));
        }
        return war;
    }

    private static War base(Path path, String libraries, String config) throws IOException {
        War war = War.create(path)
                .withLibrariesOf(
                        Path.of("../../integration-tests/servers/quickstart/target/shop.war"),
                        jar -> jar.matches(libraries));
        return withConsole(war, config);
    }

    private static War withConsole(War war, String config) throws IOException {
        war.withResource("META-INF/microprofile-config.properties", "outbox.schema=create\n" + config)
                .withResource("META-INF/persistence.xml", """
                        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                          <persistence-unit name="shop"><mapping-file>META-INF/outbox-orm.xml</mapping-file></persistence-unit>
                        </persistence>
                        """);
        for (Class<?> type : List.of(ConsoleServlet.class, Mustache.class, DiffUtils.class)) {
            war.withLibrary(Classpath.jar(type.getName()));
        }
        return war;
    }
}
