package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.War;

/** Publishes through {@code outbox-kafka}; the typed consumer receives through the server's Kafka connector. */
class OutboxKafkaIT extends ConnectorContract {
    private final int port = Ports.choose(0);

    @Override
    War withConnector(War war) {
        return war; // The starter brings it.
    }

    @Override
    String channelProperties() {
        return """
                mp.messaging.incoming.orders-loopback.group.id=billing.orders
                mp.messaging.outgoing.orders.connector=outbox-kafka
                mp.messaging.outgoing.orders.bootstrap.servers=127.0.0.1:""" + port;
    }

    @Override
    boolean needsKafkaClient() {
        return true;
    }

    @Override
    void assertDeliversOnce(URI server, Path log) throws Exception {
        ShopClient shop = new ShopClient(server.resolve("shop/api/"));
        shop.post("orders", "application/x-www-form-urlencoded", "total=1.11");
        try (KafkaBroker broker = KafkaBroker.builder().port(port).start()) {
            await("delivery through " + broker.bootstrapServers())
                    .atMost(ShopClient.TIMEOUT)
                    .until(() -> shop.get("orders/invoices").contains("1.11"));
            shop.post("orders", "application/x-www-form-urlencoded", "total=2.22");
            await().atMost(ShopClient.TIMEOUT)
                    .until(() -> shop.get("orders/invoices").contains("2.22"));
        }

        assertThat(shop.get("orders/invoices")).containsOnlyOnce("1.11").containsOnlyOnce("2.22");
        assertThat(Files.readString(log)).doesNotContain("OUTBOX-204", "OUTBOX-219");
    }
}
