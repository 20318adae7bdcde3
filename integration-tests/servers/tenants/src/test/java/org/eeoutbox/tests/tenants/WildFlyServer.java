package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.eeoutbox.lab.ServerProcess;
import org.eeoutbox.lab.WildFly;

/** Has a data source for the shared database, and one for each tenant's. */
final class WildFlyServer extends Server {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String SETUP = """
    module add --name=org.postgresql --resources=%s --dependencies=java.sql,java.naming,java.management,java.security.sasl,java.xml,jdk.net,jakarta.transaction.api
    /subsystem=datasources/jdbc-driver=postgresql:add(driver-name=postgresql, driver-module-name=org.postgresql)
    /subsystem=deployment-scanner/scanner=default:write-attribute(name=scan-interval, value=300)
    """;
    private static final String DATA_SOURCE = """
    /subsystem=datasources/data-source=%s:add(jndi-name=%s, driver-name=postgresql, connection-url="%s", user-name=%s, password=%s, validate-on-match=true, valid-connection-checker-class-name=org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker)
    """;

    private final ServerProcess process;

    WildFlyServer(Path directory) throws IOException {
        this(WildFly.in(directory));
    }

    WildFlyServer(WildFly server) throws IOException {
        server.cli(SETUP.formatted(postgres.product().driverJar()))
                .cli(addDataSource(Databases.SHARED, dataSource()))
                .cli(DATA_SOURCE.formatted(
                        "restricted",
                        restrictedDataSource(),
                        Databases.url(postgres, Databases.SHARED),
                        Databases.RESTRICTED_USER,
                        Databases.RESTRICTED_USER));
        Databases.TENANTS.forEach(tenant -> server.cli(addDataSource(tenant, "java:/jdbc/tenants/" + tenant)));
        process = server.start();
    }

    private String addDataSource(String database, String jndiName) {
        return DATA_SOURCE.formatted(
                database, jndiName, Databases.url(postgres, database), postgres.user(), postgres.password());
    }

    @Override
    URI uri() {
        return process.uri();
    }

    @Override
    Path log() {
        return process.log();
    }

    @Override
    String dataSource() {
        return "java:/jdbc/shop";
    }

    @Override
    void deploy(Path war) throws IOException {
        Files.move(Files.copy(war, log().resolveSibling("deploying")), file(war, ""));
        await().atMost(TIMEOUT).until(() -> Files.exists(file(war, ".deployed")) || Files.exists(file(war, ".failed")));
        assertThat(file(war, ".failed")).as("See %s", log()).doesNotExist();
    }

    @Override
    void undeploy(Path war) throws IOException {
        Files.delete(file(war, ""));
        await().atMost(TIMEOUT).until(() -> Files.exists(file(war, ".undeployed")));
    }

    private Path file(Path war, String marker) {
        return log().resolveSibling("standalone/deployments").resolve(war.getFileName() + marker);
    }

    @Override
    public void close() {
        process.close();
        super.close();
    }
}
