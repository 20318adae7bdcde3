package org.eeoutbox.tests.inbox;

import java.util.List;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.eeoutbox.tests.inbox.smallrye.KafkaConsumers;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The consumers as an application that reads what it has published itself. */
final class Wars {

    private static final String CATCHING = String.join(",", Catchers.CHANNEL, Catchers.ACCEPTING, Catchers.BATCHES);

    private Wars() {}

    static WebArchive inbox() {
        TestWar war = new TestWar()
                .outbox()
                .packagesOf(Billing.class)
                .classes(KafkaTopic.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.source", "/sales")
                .config("outbox.inbox.strict.order", "reject")
                .config("outbox.inbox.careful.order", "reject")
                .config("outbox.attempts.max", "1")
                .withoutCircuitBreaker(Bookkeeping.CHANNEL)
                .config("outbox.consumer.deposits.batch-size", Integer.toString(Deposits.BATCH_SIZE))
                // Batches are smaller if calls are slow in relation to this.
                .config("outbox.consumer.deposits.slow-after", "1h")
                .config(
                        "outbox.channels",
                        String.join(
                                ",",
                                Bookkeeping.SLOW_CHANNEL,
                                JdbcConsumers.CHANNEL,
                                JdbcConsumers.BATCH_CHANNEL,
                                CATCHING))
                .config("outbox.consumer.jdbc-batches.batch-size", "5")
                .config("outbox.consumer.jdbc-batches.slow-after", "1h")
                .config("outbox.consumer.slow-deposits.batch-size", "50")
                .config("outbox.consumer.slow-deposits.slow-after", "2s")
                .kafkaChannel("sales", "sales")
                .kafkaChannel("billed", "billed");
        for (String channel : List.of(JdbcConsumers.CHANNEL, JdbcConsumers.BATCH_CHANNEL)) {
            war.config("outbox.consumer." + channel + ".attempts.max", "2")
                    .config("outbox.consumer." + channel + ".attempts.min-delay", "10ms");
        }
        incoming(war, "sold", "sales", "billing");
        incoming(war, JdbcConsumers.BROKER_CHANNEL, JdbcConsumers.BROKER_CHANNEL, "jobs");
        if (hasSmallRye()) {
            List.of("documented", "defaults", "untyped").forEach(name -> incoming(war, name, name, name));
            war.packagesOf(KafkaConsumers.class)
                    .config("mp.messaging.incoming.documented.cloud-events", "false")
                    .config("mp.messaging.incoming.documented.failure-strategy", "dead-letter-queue");
        }
        if (InboxIT.hasJsonConsumer()) {
            incoming(war, "json", "json", "json");
            war.config("mp.messaging.incoming.json.cloud-events", "false")
                    .config(
                            "mp.messaging.incoming.json.value.deserializer",
                            KafkaConsumers.class.getPackageName() + ".JsonConsumer$JsonDeserializer");
        }
        return withCatchers(war).build();
    }

    static WebArchive catchersOnXa() {
        String source = Server.current().xa();
        return withCatchers(new TestWar()
                        .dataSource(source)
                        .outbox()
                        .classes(Catchers.class, CatchingEjb.class, CaughtErrorContract.class, InboxFixture.class)
                        .unit(source)
                        .config("outbox.schema", "create")
                        .config("outbox.attempts.max", "1")
                        .config("outbox.channels", CATCHING))
                .build();
    }

    private static TestWar withCatchers(TestWar war) {
        return war.withoutCircuitBreaker(Catchers.CHANNEL)
                .config("outbox.consumer.catching-accepted.aborted-transaction", "accept")
                .config("outbox.inbox.catching-accepted.aborted-transaction", "accept")
                .config("outbox.consumer.catching-batches.aborted-transaction", "accept")
                .config("outbox.consumer.catching-batches.batch-size", "5")
                .config("outbox.consumer.catching-batches.slow-after", "1h");
    }

    static boolean hasSmallRye() {
        return "smallrye-kafka".equals(Server.current().kafkaChannel().get("connector"));
    }

    private static void incoming(TestWar war, String channel, String topic, String group) {
        String prefix = "mp.messaging.incoming." + channel + ".";
        war.config(prefix + "topic", topic)
                .config(prefix + "group.id", group)
                .config(prefix + "auto.offset.reset", "earliest")
                .config(prefix + "key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer")
                .config(prefix + "value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        Server.current().kafkaChannel().forEach((attribute, value) -> {
            if (!attribute.equals("acks")) {
                war.config(prefix + attribute, value);
            }
        });
    }
}
