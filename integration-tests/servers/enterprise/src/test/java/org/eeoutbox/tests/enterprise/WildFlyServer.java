package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.WildFly;

final class WildFlyServer {
    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String SETUP = """
    /subsystem=messaging-activemq/server=default/jms-queue=orders:add(entries=[java:/jms/orders])
    /subsystem=elytron/properties-realm=ApplicationRealm:write-attribute(name=users-properties, value={path="%s", plain-text=true, digest-realm-name=ApplicationRealm})
    /subsystem=elytron/properties-realm=ApplicationRealm:write-attribute(name=groups-properties, value={path="%s"})
    /extension=org.wildfly.extension.microprofile.health-smallrye:add
    /subsystem=microprofile-health-smallrye:add(security-enabled=false)
    /extension=org.wildfly.extension.micrometer:add
    /subsystem=micrometer:add
    /subsystem=micrometer/registry=prometheus:add(context="/prometheus", security-enabled=false)
    """;

    private WildFlyServer() {}

    static EarServer start(Path directory, Postgres database) throws IOException {
        String setup = SETUP.formatted(
                Files.writeString(directory.resolve("users"), EarServer.USER + "=" + EarServer.PASSWORD),
                Files.writeString(directory.resolve("groups"), EarServer.USER + "=outbox-operator"));
        AppServer server = WildFly.in(directory)
                .configuration("standalone-full.xml")
                .reactiveMessaging()
                .dataSource("java:/jdbc/shop", database.jdbcUrl(), database.user(), database.password())
                .cli(setup)
                .scanOften()
                .start();
        URI management = URI.create(server.awaitLog(0, "http://127\\.0\\.0\\.1:\\d+/management"));
        return new EarServer(server, management.resolve("health"), management.resolve("prometheus"));
    }
}
