package org.eeoutbox.tests.shop;

import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Server;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The application shares a pool of one connection with a relay that may wait a minute for acks. */
@ArquillianTest
@RunAsClient
class FrozenBrokerIT {

    private static final Duration WITHIN_ONE_CLAIM = Duration.ofSeconds(50);

    @ArquillianResource
    URL application;

    private final HttpClient http = Http.client();

    @Deployment(testable = false)
    static WebArchive war() {
        return Shops.war("frozen", Server.current().singleConnection())
                .config("outbox.relay.max-hold", "PT1M")
                .build();
    }

    @Test
    void theApplicationKeepsCommittingWhileTheBrokerIsFrozen() {
        List<String> orders =
                IntStream.range(0, 20).mapToObj(i -> "frozen-" + i).toList();
        place("before-freeze");
        try (KafkaTopic topic = new KafkaTopic("frozen")) {
            topic.await(record -> record.key().equals("before-freeze"));
        }
        Lab.kafka().freeze();
        try {
            orders.forEach(this::place);
        } finally {
            Lab.kafka().kill();
            Lab.kafka().start();
        }
        try (KafkaTopic topic = new KafkaTopic("frozen")) {
            orders.forEach(order -> topic.await(record -> record.key().equals(order)));
        }
    }

    /** The pool's own timeout is short, so a request may fail on a busy machine. */
    private void place(String id) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(application + "api/orders/" + id + "/note"))
                .POST(BodyPublishers.noBody())
                .build();
        await().atMost(WITHIN_ONE_CLAIM)
                .until(() -> http.send(request, BodyHandlers.discarding()).statusCode() == 204);
    }
}
