package org.eeoutbox.tests.ordinary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.ServerProcess;
import org.eeoutbox.lab.WildFly;

/** A running application server. It has a data source for each application, and otherwise its defaults. */
record Server(URI uri, Path logFile, Runnable stop) {
    private static final String LIBERTY_DATA_SOURCE = """
            <dataSource jndiName="%s">
              <jdbcDriver libraryRef="postgresql"/>
              <properties.postgresql URL="%s" user="%s" password="%s"/>
            </dataSource>
            """;

    private static final String LIBERTY = """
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
              <library id="postgresql"><file name="%s"/></library>
              %s
            </server>
            """;

    static Server payara(Path directory, List<Application> applications) throws IOException {
        PayaraMicroBuilder builder =
                PayaraMicro.builder().quickStart().directory(directory).library(driver(applications));
        for (Application each : applications) {
            String dataSource = "jdbc/" + each.name;
            builder.jdbcResource(
                            JdbcResource.of(dataSource, each.database.server).with("URL", each.database.url()))
                    .deploy(each.assemble(directory, dataSource, ""));
        }
        PayaraMicro process = builder.start();
        Server server = new Server(process.uri(), process.log(), process::kill);
        try {
            for (Application each : applications) {
                process.awaitReady(process.uri().resolve(each.name + "/remote/mails"), Duration.ofMinutes(5));
            }
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> String.join("", server.log()).contains(" ready in "));
        } catch (RuntimeException e) {
            process.kill();
            throw e;
        }
        return server;
    }

    static Server wildFly(WildFly server, Path directory, List<Application> applications, String cacheMode)
            throws IOException {
        for (Application each : applications) {
            String dataSource = "java:/jdbc/" + each.name;
            DatabaseServer login = each.database.server;
            server.dataSource(dataSource, each.database.url(), login.user(), login.password())
.deploy(each.assemble(directory, dataSource, cacheMode));
        }
        return of(server.start());
    }

    static Server liberty(Path directory, List<Application> applications) throws IOException {
        OpenLiberty server = OpenLiberty.in(directory);
        StringBuilder dataSources = new StringBuilder();
        for (Application each : applications) {
            String dataSource = "jdbc/" + each.name;
            DatabaseServer login = each.database.server;
            dataSources.append(
                    LIBERTY_DATA_SOURCE.formatted(dataSource, each.database.url(), login.user(), login.password()));
            server.deploy(each.assemble(directory, dataSource, ""));
        }
        return of(server.serverXml(LIBERTY.formatted(driver(applications), dataSources))
                .start());
    }

    private static Server of(ServerProcess process) {
        return new Server(process.uri(), process.log(), process::close);
    }

    private static Path driver(List<Application> applications) {
        return applications.get(0).database.server.product().driverJar();
    }

    /** The lines of the log without colours. By default it has the levels from INFO up. */
    List<String> log() throws IOException {
        return new String(Files.readAllBytes(logFile), UTF_8)
                .replaceAll("\\e\\[[\\d;]*m", "")
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }
}
