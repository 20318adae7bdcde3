package org.eeoutbox.tests.backlog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.JdbcResource;

/** JMS on Payara Server's own OpenMQ, which allows 100 messages in a consumer's transaction. */
class OpenMqBacklogIT extends BacklogContract {
    @Override
    Setup start() throws IOException {
        AppServer server = GlassFishDomain.payaraServer(directory)
                .library(DatabaseProduct.POSTGRESQL.driverJar())
                .jdbcResource(JdbcResource.of(BacklogWar.DATA_SOURCE, postgres))
                .asadmin("create-jms-resource --restype=jakarta.jms.Queue --property=Name=backlog jms/backlog")
                .start();
        return new Setup(server, BacklogWar.FOR_SERVERS_BROKER);
    }

    /** The server starts its broker for the first connection. */
    @Override
    void deployed(AppServer server) throws IOException {
        server.awaitLog(0, "OUTBOX-501");
        try (Stream<Path> files = Files.walk(directory)) {
            logs.add(files.filter(file -> file.endsWith("imqbroker/log/log.txt"))
                    .findFirst()
                    .orElseThrow());
        }
    }
}
