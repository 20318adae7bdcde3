package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.apache.catalina.Context;
import org.apache.catalina.authenticator.BasicAuthenticator;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.LoginConfig;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The console of an application that connects to PostgreSQL with the roles. */
@Tag("smoke")
class PrivilegeNoticeIT {

    private static final String ERASE = "erase?channel=orders&aggregateType=order&aggregateId=42";
    private static final Map<String, String> PAUSE = Map.of("channel", "orders", "reason", "OPS-17");

    private final AtomicLong nanos = new AtomicLong();
    private final Tomcat tomcat = new Tomcat();

    @Test
    void anOperatorLearnsOfAMissingGrantBeforeAnActionFails() throws Exception {
        try (Postgres server = Postgres.start();
                Connection connection = server.dataSource().getConnection()) {
            Sql owner = Sql.verbatim(connection);
            Scripts scripts = new Scripts(Dialect.of(connection), TableNames.DEFAULT);
            for (int version = 1; version <= scripts.latest(); version++) {
                owner.execute(scripts.source("v" + version).orElseThrow());
            }
            owner.execute(scripts.source("roles").orElseThrow());
            owner.execute("REVOKE ALL ON outbox_subscription FROM outbox_operator, outbox_relay");
            owner.execute("CREATE USER shop IN ROLE outbox_application, outbox_relay");
            owner.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1)");
            owner.execute("INSERT INTO outbox_shard (channel, shard) VALUES ('orders', 0)");
            PGSimpleDataSource shop = (PGSimpleDataSource) server.dataSource();
            shop.setUser("shop");
            URI base = start(shop);
            Client operator = new Client(base, "operator");

            assertThat(notice(operator, "")).contains("Some actions will fail", "the role outbox_operator");
            assertThat(notice(new Client(base, "viewer"), "")).isEmpty();

            owner.execute("GRANT outbox_operator TO shop");
            assertThat(notice(operator, "quarantine"))
                    .contains("UPDATE on outbox_subscription, needed for pausing a consumer", "schema print --roles");

            owner.execute(scripts.source("roles").orElseThrow());
            assertThat(notice(operator, "")).isEmpty();
            assertThat(operator.api("pause", PAUSE).status()).isEqualTo(200);
            assertThat(notice(operator, ERASE)).contains("the role outbox_eraser");

            owner.execute("GRANT outbox_eraser TO shop");
            assertThat(notice(operator, ERASE)).isEmpty();
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
    }

    private String notice(Client client, String path) {
        nanos.addAndGet(PrivilegeNotices.MAX_AGE.toNanos());
        Client.Reply page = client.get(path);
        assertThat(page.status()).as(page.text()).isEqualTo(200);
        return page.html().select("#privileges").text();
    }

    @SuppressWarnings("UnnecessaryAssignment") // Tomcat injects nothing.
    private URI start(DataSource source) throws Exception {
        OperationsDatabase database =
                new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT));
        ConsoleServlet servlet = new ConsoleServlet();
        servlet.backend =
                new Backend(database.as("operator"), database.inspectAs("operator"), Map::of, List.of(), false);
        servlet.privileges = new PrivilegeNotices(nanos::get);
        tomcat.setSilent(true);
        tomcat.setBaseDir("target/tomcat");
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        for (String user : List.of("operator", "viewer")) {
            tomcat.addUser(user, Client.PASSWORD);
            tomcat.addRole(user, "outbox-" + user);
        }
        Context context = tomcat.addContext("/shop", null);
        Tomcat.addServlet(context, "console", servlet);
        context.addServletMapping("/ops/*", "console");
        context.setLoginConfig(new LoginConfig("BASIC", "test", null, null));
        context.getPipeline().addValve(new BasicAuthenticator());
        tomcat.start();
        return URI.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + "/shop/ops/");
    }
}
