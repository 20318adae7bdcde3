package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.ServerProcess;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;

/** A running server with the C1 compiler only, whose pools validate each connection as docs/servers.md advises. */
@NullMarked
record OrdinaryServer(URI uri, List<Long> pids, Runnable stop) implements AutoCloseable {

    private static final String DRIVER = """
    module add --name=org.postgresql --resources=%s --dependencies=java.sql,java.naming,java.management,java.security.sasl,java.xml,jdk.net,jakarta.transaction.api
    /subsystem=datasources/jdbc-driver=postgresql:add(driver-name=postgresql, driver-module-name=org.postgresql)
    """;

    private static final String DATA_SOURCE = """
    /subsystem=datasources/data-source=%s:add(jndi-name=%s, driver-name=postgresql, connection-url="%s", user-name=%s, password=%s, max-pool-size=32, valid-connection-checker-class-name=org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker, validate-on-match=true)
    """;

    static OrdinaryServer payara(Path directory, Postgres postgres, List<OrdinaryApplication> applications)
            throws IOException {
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .jvmArgument("-Xmx1g")
                .library(Classpath.jar("org.postgresql.Driver"));
        for (OrdinaryApplication each : applications) {
            String dataSource = "jdbc/" + each.name();
            builder.jdbcResource(JdbcResource.of(dataSource, postgres)
                            .with("URL", each.url())
                            .validating())
                    .deploy(each.assemble(directory, dataSource));
        }
        PayaraMicro server = builder.start();
        try {
            for (OrdinaryApplication each : applications) {
                server.awaitReady(server.uri().resolve(each.name() + "/index.html"), Duration.ofMinutes(5));
            }
        } catch (RuntimeException e) {
            server.kill();
            throw e;
        }
        return new OrdinaryServer(server.uri(), List.of(server.pid()), server::kill);
    }

    static OrdinaryServer wildFly(Path directory, Postgres postgres, List<OrdinaryApplication> applications)
            throws IOException {
        WildFly builder = WildFly.in(directory).cli(DRIVER.formatted(Classpath.jar("org.postgresql.Driver")));
        for (OrdinaryApplication each : applications) {
            String dataSource = "java:/jdbc/" + each.name();
            builder.cli(DATA_SOURCE.formatted(
                            each.name(), dataSource, each.url(), postgres.user(), postgres.password()))
                    .deploy(each.assemble(directory, dataSource));
        }
        ServerProcess server = builder.start();
        return new OrdinaryServer(server.uri(), server.pids(), server::close);
    }

    @Override
    public void close() {
        stop.run();
    }
}
