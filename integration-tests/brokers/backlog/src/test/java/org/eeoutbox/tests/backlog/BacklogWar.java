package org.eeoutbox.tests.backlog;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.backlog.app.Commands;
import org.eeoutbox.tests.backlog.app.Consumers;
import org.eeoutbox.tests.backlog.app.Incident;
import org.eeoutbox.tests.backlog.app.Step;

/**
 * Assembles the application from this JVM's class path.
 *
 * @param libraries a pattern for the artifact ids of the connector and its client
 * @param attributes of both directions of the channel "broker", as {@code name=value}
 * @param incoming further ones of its incoming direction
 */
record BacklogWar(String libraries, List<String> attributes, List<String> incoming) {
    static final String DATA_SOURCE = "jdbc/backlog";

    /** What one of the outbox's own connectors needs beside it, without Reactive Messaging. */
    static final String OWN_CONNECTOR = "outbox-connector-support|microprofile-reactive-messaging-api";

    /** For a server's own broker, which has the queue jms/backlog. */
    static final BacklogWar FOR_SERVERS_BROKER =
            of(OWN_CONNECTOR + "|outbox-jms", "connector=outbox-jms", "destination=jms/backlog");

    private static final String OUTBOX = "outbox-(api|ejb-relay|jpa|jpa-mapping)|uuid-creator|reactive-streams"
            + "|microprofile-reactive-streams-operators-(api|core)";

    /** However slow the machine is, the hanging call does not time out, and the poison event is soon tried again. */
    private static final String SETTINGS = """
            outbox.source=urn:backlog
            outbox.schema=create
            outbox.channels=broker,local
            outbox.consumer.timeout=off
            outbox.consumer.attempts.max=1000
            outbox.consumer.attempts.max-delay=3s
            """;

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="backlog">
                <jta-data-source>%s</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """.formatted(DATA_SOURCE);

    private static final String CONTEXT_ROOT =
            "<glassfish-web-app><context-root>/backlog</context-root></glassfish-web-app>";

    static BacklogWar of(String libraries, String... attributes) {
        return new BacklogWar(libraries, List.of(attributes), List.of());
    }

    BacklogWar withIncoming(String attribute) {
        return new BacklogWar(libraries, attributes, List.of(attribute));
    }

    Path build(Path directory, boolean receives) throws IOException {
        StringBuilder settings = new StringBuilder(SETTINGS);
        settings.append("mp.messaging.incoming.broker-loopback.enabled=%s\n".formatted(receives));
        for (String attribute : attributes) {
            settings.append("mp.messaging.outgoing.broker.%s\n".formatted(attribute));
            settings.append("mp.messaging.incoming.broker-loopback.%s\n".formatted(attribute));
        }
        incoming.forEach(
                attribute -> settings.append("mp.messaging.incoming.broker-loopback.%s\n".formatted(attribute)));
        War war = War.create(directory.resolve("backlog.war"))
                .withFile("WEB-INF/glassfish-web.xml", CONTEXT_ROOT)
                .withResource("META-INF/microprofile-config.properties", settings.toString())
                .withResource("META-INF/persistence.xml", UNIT);
        for (Class<?> type : List.of(Commands.class, Consumers.class, Incident.class, Step.class)) {
            war.withClass(type);
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path jar = Path.of(entry);
            String artifactId = String.valueOf(jar.getFileName()).replaceFirst("-[0-9].*", "");
            if (artifactId.matches(OUTBOX + "|" + libraries)) {
                war.withLibrary(jar);
            }
        }
        return war.path();
    }
}
