package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.ServerProcess;

final class LibertyServer extends EarServer {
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
              <library id="postgresql"><file name="%s"/></library>
              <dataSource jndiName="jdbc/shop">
                <jdbcDriver libraryRef="postgresql"/>
                <properties.postgresql URL="%s" user="%s" password="%s"/>
              </dataSource>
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
            """.formatted(USER, PASSWORD);

    private LibertyServer(Path directory, ServerProcess process) {
        super(directory, process);
    }

    static EarServer start(Path directory, Postgres database) throws IOException {
        return start(directory, database, FULL);
    }

    static EarServer withoutEjb(Path directory, Postgres database) throws IOException {
        return start(directory, database, "");
    }

    private static EarServer start(Path directory, Postgres database, String more) throws IOException {
        String xml = SERVER.formatted(
                database.product().driverJar(), database.jdbcUrl(), database.user(), database.password(), more);
        EarServer server = new LibertyServer(
                directory, OpenLiberty.in(directory).serverXml(xml).start());
        server.awaitLog(0, "CWWKF0011I");
        return server;
    }

    @Override
    boolean deploy(String name, Archive ear) throws IOException {
        int from = log().length();
        drop(ear, dropIn(name));
        return awaitLog(from, "CWWKZ00(01I|03I|02E|04E|12I)").matches("CWWKZ000[13]I");
    }

    @Override
    void undeploy(String name) throws IOException {
        String log = log();
        Files.delete(dropIn(name));
        // The removal of an application that has failed leaves no message.
        String started = "(?s).*CWWKZ000[13]I[^\\n]* " + Pattern.quote(name.replaceFirst("\\.\\w+$", "")) + " ";
        if (Pattern.compile(started).matcher(log).lookingAt()) {
            awaitLog(log.length(), "CWWKZ0009I");
        }
    }

    private Path dropIn(String name) {
        return process.log().getParent().resolveSibling("dropins").resolve(name);
    }
}
