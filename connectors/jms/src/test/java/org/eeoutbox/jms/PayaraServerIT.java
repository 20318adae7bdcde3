package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishDomain;
import org.junit.jupiter.api.Test;

class PayaraServerIT extends ServerContract {
    @Override
    AppServer start(Path directory, Path war) throws IOException {
        GlassFishDomain server = GlassFishDomain.payaraServer(directory);
        QUEUES.forEach(name -> server.asadmin(resource("Queue", name)));
        server.systemProperty("imq.autocreate.destination.maxBytesPerMsg", "10000")
                .asadmin(resource("Queue", "tiny"));
        server.asadmin("create-connector-connection-pool --raname=jmsra --transactionsupport=NoTransaction"
                        + " --connectiondefinition=jakarta.jms.ConnectionFactory plain")
                .asadmin("create-connector-resource --poolname=plain jms/plain")
                .systemProperty("mp.messaging.outgoing.jobs.connection-factory", "jms/plain");
        return server.asadmin(resource("Topic", "news")).deploy(war).start();
    }

    private static String resource(String type, String name) {
        return "create-jms-resource --restype=jakarta.jms." + type + " --property=Name=" + name + " jms/" + name;
    }

    @Override
    boolean needsLibrary(String jar) {
        return !jar.matches(".*(kafka|zstd|lz4|snappy).*");
    }

    /** OpenMQ's sessions do not report whether they are enlisted. */
    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked") // It extends the inherited test.
    void aTypedConsumerGetsANackedMessageAgain() throws Exception {
        super.aTypedConsumerGetsANackedMessageAgain();
        assertThat(log()).anyMatch(line -> line.contains("'jms/plain', with no transactions"));
    }

    @Test
    void anOversizedEventIsQuarantined() throws Exception {
        call("large/routed/tiny/20000");
        awaitLines("quarantine/routed", 1);
        call("append/routed/tiny/3/1");
        awaitLines("browse/tiny", 3);
    }
}
