package org.eeoutbox.tests.backlog;

import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.FileHandler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.apache.activemq.broker.BrokerService;
import org.eeoutbox.lab.Ports;

/** JMS on ActiveMQ Classic, whose broker runs in this JVM. */
class ClassicBacklogIT extends BacklogContract {
    private final Logger logger = Logger.getLogger("org.apache.activemq");

    @Override
    Setup start() throws Exception {
        recordLog(directory.resolve("classic.log"));
        String address = "tcp://127.0.0.1:" + Ports.choose(0);
        BrokerService broker = new BrokerService();
        broker.setDataDirectoryFile(directory.resolve("classic").toFile());
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.addConnector(address);
        closedAtEnd(broker::stop);
        broker.start();
        return new Setup(
                payaraMicro(),
                BacklogWar.of(
                        BacklogWar.OWN_CONNECTOR + "|outbox-jms|activemq-client|hawtbuf|slf4j-(api|jdk14)",
                        "connector=outbox-jms",
                        "initial-context-factory=org.apache.activemq.jndi.ActiveMQInitialContextFactory",
                        "provider-url=failover:(" + address + ")",
                        "destination=backlog"));
    }

    private void recordLog(Path log) throws IOException {
        FileHandler handler = new FileHandler(log.toString());
        handler.setFormatter(new SimpleFormatter());
        logger.addHandler(handler);
        closedAtEnd(() -> {
            logger.removeHandler(handler);
            handler.close();
        });
        logs.add(log);
    }
}
