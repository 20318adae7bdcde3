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
    private final ServerProcess process;

    WildFlyServer(Path directory) throws IOException {
        this(WildFly.in(directory));
    }

    WildFlyServer(WildFly server) throws IOException {
        String shared = Databases.url(postgres, Databases.SHARED);
        String restricted = Databases.RESTRICTED_USER;
        server.cli("/subsystem=deployment-scanner/scanner=default:write-attribute(name=scan-interval, value=300)")
                .dataSource(dataSource(), shared, postgres.user(), postgres.password(), WildFly.VALIDATING)
                .dataSource(restrictedDataSource(), shared, restricted, restricted, WildFly.VALIDATING);
        for (String tenant : Databases.TENANTS) {
            String url = Databases.url(postgres, tenant);
            server.dataSource("java:/jdbc/tenants/" + tenant, url, postgres.user(), postgres.password(), WildFly.VALIDATING);
        }
        process = server.start();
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
