package org.eeoutbox.tests.liberty.watch;

import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Apart from its test, since the server has no class that this one needs. */
final class UnwatchedWar {

    private static final String CHANNEL = "mp.messaging.outgoing.unwatched.";

    private UnwatchedWar() {}

    static WebArchive build() {
        TestWar war = new TestWar()
                .outbox()
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.channels", "unwatched")
                .config(CHANNEL + "topic", "unwatched")
                .config(CHANNEL + "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer");
        Server.current().kafkaChannel().forEach((attribute, value) -> war.config(CHANNEL + attribute, value));
        return war.build();
    }
}
