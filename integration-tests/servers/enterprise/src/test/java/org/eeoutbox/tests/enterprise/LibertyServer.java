package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.Postgres;

final class LibertyServer {
    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String SERVER = """
            <server>
              <featureManager>
                <feature>cdi-4.0</feature>
                <feature>concurrent-3.0</feature>
                <feature>jndi-1.0</feature>
                <feature>jsonb-3.0</feature>
                <feature>mpConfig-3.1</feature>
                <feature>persistence-3.1</feature>
                <feature>restfulWS-3.1</feature>
                <feature>servlet-6.0</feature>
              </featureManager>
              %s
            </server>
            """;

    private static final String FULL = """
            <featureManager>
              <feature>appSecurity-5.0</feature>
              <feature>enterpriseBeansLite-4.0</feature>
              <feature>messagingClient-3.0</feature>
              <feature>messagingServer-3.0</feature>
              <feature>mpHealth-4.0</feature>
              <feature>mpMetrics-5.1</feature>
              <feature>mpReactiveMessaging-3.0</feature>
            </featureManager>
            <mpMetrics authentication="false"/>
            <basicRegistry>
              <user name="%s" password="%s"/>
              <group name="outbox-operator"><member name="%1$s"/></group>
            </basicRegistry>
            <wasJmsEndpoint enabled="false"/>
            <messagingEngine>
              <fileStore minPermanentFileStoreSize="20" minTemporaryFileStoreSize="20"/>
              <queue id="orders"/>
            </messagingEngine>
            <jmsQueue jndiName="jms/orders"><properties.wasJms queueName="orders"/></jmsQueue>
            """.formatted(EarServer.USER, EarServer.PASSWORD);

    private LibertyServer() {}

    static EarServer start(Path directory, Postgres database) throws IOException {
        return start(directory, database, FULL);
    }

    static EarServer withoutEjb(Path directory, Postgres database) throws IOException {
        return start(directory, database, "");
    }

    private static EarServer start(Path directory, Postgres database, String more) throws IOException {
        AppServer server = OpenLiberty.in(directory)
                .serverXml(SERVER.formatted(more))
                .dataSource("jdbc/shop", database.jdbcUrl(), database.user(), database.password())
                .start();
        server.awaitLog(0, "CWWKF0011I");
        return new EarServer(server);
    }
}
