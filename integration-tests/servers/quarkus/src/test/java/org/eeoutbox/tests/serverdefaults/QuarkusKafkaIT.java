package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.KafkaTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The events go through outbox-kafka, to the broker that Quarkus's own channel uses. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QuarkusKafkaIT extends ShopFailures {

    private QuarkusShop shop;

    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        List<String> channels = Stream.concat(
                        Stream.of(Channel.values()).filter(this::serves).map(Channel::id), Stream.of("parcels"))
                .toList();
        singly.behindBroker = true;
        shop = new QuarkusShop(
                singly.database,
                Stream.concat(
                        channels.stream().map(name -> "mp.messaging.outgoing." + name + ".connector=outbox-kafka"),
                        channels.stream().map(name -> "mp.messaging.incoming." + name + "-loopback.group.id=" + name)));
        channels.forEach(name -> shop.kafka.createTopic(name, 2));
        return shop.create();
    }

    @Override
    boolean serves(Channel channel) {
        return !QuarkusShop.NEED_EJB.contains(channel);
    }

    /** The inbox has an event before its observers have run. */
    @Override
    void assertMails(Channel channel, String... expected) {
        eventually().untilAsserted(() -> super.assertMails(channel, expected));
    }

    @Override
    List<Application> both() {
        return List.of(singly);
    }

    @AfterAll
    void stopTheShop() {
        if (shop != null) {
            shop.close();
        }
    }

    @Test
    void quarkussOwnChannelWorks() {
        shop.assertThatQuarkussOwnChannelWorks();
    }

    /** Last, since the next process has an empty mailbox. */
    @Test
    @Order(Integer.MAX_VALUE)
    void eachEffectHappensOnceAndInOrderAcrossAKill() throws IOException {
        shop.assertThatEffectsSurviveAKill();
    }

    @Test
    void theIncomingChannelsHaveTheirMetrics() {
        assertThat(shop.process().get("q/metrics").body())
                .contains("outbox_consumer_receiving{", "outbox_consumer_records_lost_total{");
    }

    @Test
    void theRecordsHaveTheSourceOfTheActiveProfile() {
        assertThat(shop.kafka.records("purchases"))
                .hasSize(Channel.PURCHASES.events)
                .allSatisfy(
                        record -> assertThat(KafkaTopic.headers(record)).containsEntry("ce_source", "urn:shop:prod"));
    }
}
