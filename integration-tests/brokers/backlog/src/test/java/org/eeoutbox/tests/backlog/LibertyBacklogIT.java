package org.eeoutbox.tests.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.OpenLiberty;
import org.junit.jupiter.api.Test;

/** JMS on Open Liberty's own messaging engine, with its default file store. */
class LibertyBacklogIT extends BacklogContract {
    private static final String SERVER_XML = """
            <server>
              <featureManager>
                <feature>cdi-4.0</feature>
                <feature>concurrent-3.0</feature>
                <feature>enterpriseBeansLite-4.0</feature>
                <feature>jndi-1.0</feature>
                <feature>jsonb-3.0</feature>
                <feature>mpConfig-3.1</feature>
                <feature>persistence-3.1</feature>
                <feature>servlet-6.0</feature>
                <feature>messagingClient-3.0</feature>
                <feature>messagingServer-3.0</feature>
              </featureManager>
              <wasJmsEndpoint enabled="false"/>
              <messagingEngine><queue id="backlog"/></messagingEngine>
              <jmsQueue jndiName="jms/backlog"><properties.wasJms queueName="backlog"/></jmsQueue>
              <!-- So that one test's errors are not rotated away. -->
              <logging maxFileSize="0"/>
            </server>
            """;

    @Override
    Setup start() throws IOException {
        AppServer server = OpenLiberty.in(directory)
                .serverXml(SERVER_XML)
                .dataSource(BacklogWar.DATA_SOURCE, postgres.jdbcUrl(), postgres.user(), postgres.password())
                // An event that uses an attempt then shows in the quarantine.
                .systemProperty("outbox.attempts.max", "1")
                .start();
        return new Setup(server, BacklogWar.FOR_SERVERS_BROKER);
    }

    /** The store holds about 5,600 of these 7,000 messages. BatchWriterTest counts the failed commits, which Liberty logs. */
    @Test
    void aFullFileStoreIsAnOutageThatTheStatusNames() throws Exception {
        int steps = 35;
        application.deploy(/* receives= */ false);
        Warnings warnings = new Warnings(logs);
        try {
            application.append("broker", "large", steps, 30_000);
            Application.eventually()
                    .until(() -> application.status().contains("cannot publish")
                            || application.count("outbox_quarantine") > 0);

            assertThat(application.count("outbox_quarantine")).isZero();
            assertThat(application.status()).contains("cannot publish: BrokerFullException");
            assertThat(warnings.lines()).anyMatch(line -> line.contains("OUTBOX-") && line.contains("CWSIS1574E"));
        } finally {
            application.deploy(/* receives= */ true);
            application.call("end-incident/large");
        }
        awaitAllEffects("large", steps);
    }
}
