package org.eeoutbox.tests.enterprise;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.ServerProcess;
import org.eeoutbox.lab.WildFly;

final class WildFlyServer extends EarServer {
    private static final String SETUP = """
    /subsystem=messaging-activemq/server=default/jms-queue=orders:add(entries=[java:/jms/orders])
    /subsystem=elytron/properties-realm=ApplicationRealm:write-attribute(name=users-properties, value={path="%s", plain-text=true, digest-realm-name=ApplicationRealm})
    /subsystem=elytron/properties-realm=ApplicationRealm:write-attribute(name=groups-properties, value={path="%s"})
    /subsystem=deployment-scanner/scanner=default:write-attribute(name=scan-interval, value=300)
    /extension=org.wildfly.extension.microprofile.health-smallrye:add
    /subsystem=microprofile-health-smallrye:add(security-enabled=false)
    /extension=org.wildfly.extension.micrometer:add
    /subsystem=micrometer:add
    /subsystem=micrometer/registry=prometheus:add(context="/prometheus", security-enabled=false)
    """;

    private WildFlyServer(Path directory, ServerProcess process) {
        super(directory, process);
    }

    static EarServer start(Path directory, Postgres database) throws IOException {
        String setup = SETUP.formatted(
                Files.writeString(directory.resolve("users"), USER + "=" + PASSWORD),
                Files.writeString(directory.resolve("groups"), USER + "=outbox-operator"));
        return new WildFlyServer(
                directory,
                WildFly.in(directory)
                        .configuration("standalone-full.xml")
                        .reactiveMessaging()
                        .dataSource("java:/jdbc/shop", database.jdbcUrl(), database.user(), database.password())
.cli(setup)
                        .start());
    }

    @Override
    boolean deploy(String name, Archive ear) throws IOException {
        drop(ear, file(name, ""));
        await().atMost(TIMEOUT).until(() -> hasMarker(name));
        return Files.exists(file(name, ".deployed"));
    }

    @Override
    void undeploy(String name) throws IOException {
        Files.delete(file(name, ""));
        await().atMost(TIMEOUT).until(() -> !hasMarker(name) && Files.notExists(file(name, ".isundeploying")));
    }

    private boolean hasMarker(String name) {
        return Files.exists(file(name, ".deployed")) || Files.exists(file(name, ".failed"));
    }

    private Path file(String name, String marker) {
        return process.log().resolveSibling("standalone/deployments").resolve(name + marker);
    }

    @Override
    Optional<URI> health() {
        return management("health");
    }

    @Override
    Optional<URI> metrics() {
        return management("prometheus");
    }

    private Optional<URI> management(String path) {
        return Optional.of(URI.create(awaitLog(0, "http://127\\.0\\.0\\.1:\\d+/management"))
                .resolve(path));
    }
}
