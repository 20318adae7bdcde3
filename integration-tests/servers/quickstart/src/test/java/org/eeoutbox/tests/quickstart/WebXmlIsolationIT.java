package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Loopback;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** WildFly gives a data source of web.xml a weaker isolation level than it names. */
class WebXmlIsolationIT {
    private static final String READ_COMMITTED = "<isolation-level>TRANSACTION_READ_COMMITTED</isolation-level>";
    private static final String ADVICE = "remove the <isolation-level> element";

    @AutoClose
    private static AppServer server;

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws IOException {
        server = WildFly.in(home).start();
    }

    @Test
    void postgreSqlDeliversWithoutAWarning() throws Exception {
        try (Postgres postgres = Postgres.start()) {
            assertThat(logOfADelivery(shop(postgres, READ_COMMITTED))).doesNotContain("OUTBOX-103");
        }
    }

    @Test
    void mySqlDeliversWithAWarningWhoseAdviceWorks() throws Exception {
        try (MySql mySql = MySql.start()) {
            assertThat(logOfADelivery(shop(mySql, READ_COMMITTED)))
                    .contains("OUTBOX-103", "run at READ UNCOMMITTED", ADVICE);

            assertThat(logOfADelivery(shop(mySql, ""))).doesNotContain("OUTBOX-103");
        }
    }

    @Test
    void h2IsRefusedWithAdviceThatWorks() throws Exception {
        String type = "org.h2.jdbcx.JdbcDataSource";
        String source = "<class-name>" + type
                + "</class-name><url>jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1</url><user>sa</user><password>sa</password>";
        Path refused = shop(Classpath.jar(type), source + READ_COMMITTED);
        int from = server.logText().length();

        assertThat(server.tryDeploy(refused)).isFalse();
        assertThat(server.logText().substring(from))
                .contains("The relay's connections run at READ UNCOMMITTED", ADVICE);
        server.undeploy(refused);

        assertThat(logOfADelivery(shop(Classpath.jar(type), source))).doesNotContain("OUTBOX-103");
    }

    @Test
    void theServerListensOnLoopbackOnly() throws IOException {
        assertThat(Loopback.exposedPorts()).isEmpty();
    }

    private static String logOfADelivery(Path war) throws Exception {
        int from = server.logText().length();
        try {
            server.deploy(war);
            ShopClient shop = new ShopClient(server.uri().resolve("shop/api/"));
            shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");
            await().atMost(ShopClient.TIMEOUT)
                    .until(() -> shop.get("orders/invoices").contains("19.99"));
            return server.logText().substring(from);
        } finally {
            server.undeploy(war);
        }
    }

    private Path shop(DatabaseServer database, String isolation) throws IOException {
        String source = "<class-name>%s</class-name><url>%s</url><user>%s</user><password>%s</password>"
                .formatted(
                        database.product().dataSourceClass(), database.jdbcUrl(), database.user(), database.password());
        return shop(database.product().driverJar(), source + isolation);
    }

    private Path shop(Path driver, String source) throws IOException {
        String unit = Files.readString(GettingStarted.QUICKSTART.resolve("src/main/resources/META-INF/persistence.xml"))
                .replace("<mapping-file>", "<jta-data-source>java:app/shop</jta-data-source><mapping-file>");
        return War.copy(GettingStarted.LOCAL_WAR, Files.createTempDirectory(directory, "war"))
                .withLibrary(driver)
                .withResource("META-INF/persistence.xml", unit)
                .withFile("WEB-INF/web.xml", """
                        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                          <data-source><name>java:app/shop</name>%s</data-source>
                        </web-app>
                        """.formatted(source))
                .path();
    }
}
