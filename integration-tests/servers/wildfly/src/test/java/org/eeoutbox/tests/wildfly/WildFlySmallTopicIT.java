package org.eeoutbox.tests.wildfly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Page;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** WildFly's Kafka client never finishes splitting a batch that is above the topic's limit. */
@ArquillianTest
@RunAsClient
class WildFlySmallTopicIT {

    private static final String CHANNEL = "mp.messaging.outgoing.small.";

    @ArquillianResource
    URL application;

    @ApplicationScoped
    public static class Shop {
        @Inject
        Outbox outbox;

        @Produces
        @Named("default-kafka-broker")
        Map<String, Object> settings() {
            return Map.of(
                    "topic", "narrow", "batch.size", "131072", "linger.ms", "500", "delivery.timeout.ms", "600000");
        }

        @Transactional
        public void fire() {
            for (int i = 0; i < 1000; i++) {
                outbox.append(OutboxMessage.about("order", "a-" + i)
                        .type("t")
                        .channel("small")
                        .payload(new byte[1000])
                        .build());
            }
        }
    }

    @WebServlet("/fire")
    public static class Fire extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Inject
        transient Shop shop;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) {
            shop.fire();
        }
    }

    @Deployment(testable = false)
    static WebArchive war() {
        TestWar war = new TestWar()
                .outbox()
                .classes(WildFlySmallTopicIT.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.channels", "small")
                .config(CHANNEL + "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer");
        Server.current().kafkaChannel().forEach((attribute, value) -> war.config(CHANNEL + attribute, value));
        return war.build();
    }

    @Test
    void allEventsArePublishedBeforeTheDeliveryTimeout() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", Lab.kafka().bootstrapServers()))) {
            admin.createTopics(
                            List.of(new NewTopic("narrow", 1, (short) 1).configs(Map.of("max.message.bytes", "65536"))))
                    .all()
                    .get();
            Page.read(application, "fire");
            TopicPartition partition = new TopicPartition("narrow", 0);
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                                    .partitionResult(partition)
                                    .get()
                                    .offset())
                            .isGreaterThanOrEqualTo(1000));
        }
    }
}
