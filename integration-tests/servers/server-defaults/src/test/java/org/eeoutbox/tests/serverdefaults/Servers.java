package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.WildFly;

/** Starts servers that have a data source for each application, and otherwise their defaults. */
final class Servers {
    static final String LIBERTY = """
            <server>
              <featureManager>
                <feature>cdi-4.0</feature>
                <feature>concurrent-3.0</feature>
                <feature>enterpriseBeansLite-4.0</feature>
                <feature>jdbc-4.3</feature>
                <feature>jndi-1.0</feature>
                <feature>jsonb-3.0</feature>
                <feature>mpConfig-3.1</feature>
                <feature>persistence-3.1</feature>
                <feature>servlet-6.0</feature>
              </featureManager>
            </server>
            """;

    private Servers() {}

    static AppServer payara(Path directory, List<Application> applications) throws IOException {
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .library(applications.get(0).database.server.product().driverJar());
        for (Application each : applications) {
            String dataSource = "jdbc/" + each.name;
            builder.jdbcResource(
                            JdbcResource.of(dataSource, each.database.server).with("URL", each.database.url()))
                    .deploy(each.assemble(directory, dataSource, ""));
        }
        PayaraMicro process = builder.start();
        try {
            for (Application each : applications) {
                process.awaitReady(process.uri().resolve(each.name + "/remote/mails"), Duration.ofMinutes(5));
            }
            process.awaitLog(0, " ready in ");
        } catch (IOException | RuntimeException e) {
            process.kill();
            throw e;
        }
        return process;
    }

    /** Turns on JDBC batching and ordered statements for every persistence unit of the server. */
    static WildFly withJdbcBatching(WildFly server) {
        return server.systemProperty("hibernate.jdbc.batch_size", "50")
                .systemProperty("hibernate.order_inserts", "true")
                .systemProperty("hibernate.order_updates", "true");
    }

    static AppServer wildFly(WildFly server, Path directory, List<Application> applications, String cacheMode)
            throws IOException {
        for (Application each : applications) {
            String dataSource = "java:/jdbc/" + each.name;
            DatabaseServer login = each.database.server;
            server.dataSource(dataSource, each.database.url(), login.user(), login.password())
                    .deploy(each.assemble(directory, dataSource, cacheMode));
        }
        return server.start();
    }

    static AppServer liberty(Path directory, List<Application> applications) throws IOException {
        OpenLiberty server = OpenLiberty.in(directory).serverXml(LIBERTY);
        for (Application each : applications) {
            String dataSource = "jdbc/" + each.name;
            DatabaseServer login = each.database.server;
            server.dataSource(dataSource, each.database.url(), login.user(), login.password())
                    .deploy(each.assemble(directory, dataSource, ""));
        }
        return server.start();
    }
}
