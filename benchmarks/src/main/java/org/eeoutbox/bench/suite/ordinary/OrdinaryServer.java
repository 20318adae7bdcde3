package org.eeoutbox.bench.suite.ordinary;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;

/** Starts a server with the C1 compiler only, whose pools validate each connection as docs/topics/servers.md advises. */
@NullMarked
final class OrdinaryServer {
    private OrdinaryServer() {}

    static AppServer payara(Path directory, Postgres postgres, List<OrdinaryApplication> applications)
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
        return server;
    }

    static AppServer wildFly(Path directory, Postgres postgres, List<OrdinaryApplication> applications)
            throws IOException {
        WildFly builder = WildFly.in(directory);
        for (OrdinaryApplication each : applications) {
            String dataSource = "java:/jdbc/" + each.name();
            builder.dataSource(
                            dataSource,
                            each.url(),
                            postgres.user(),
                            postgres.password(),
                            "max-pool-size=32",
                            WildFly.VALIDATING)
                    .deploy(each.assemble(directory, dataSource));
        }
        return builder.start();
    }
}
