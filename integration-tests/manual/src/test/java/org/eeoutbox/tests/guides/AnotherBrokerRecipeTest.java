package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Runs "Publish to another broker" of topics/recipes.md against a stand-in, which prints what it receives and can lose its acks. */
@NullMarked
class AnotherBrokerRecipeTest {
    private static final String STAND_IN = """
            @ApplicationScoped
            public class StandIn implements Forwarder.BrokerClient {
                private volatile String unacked = "";
                public void loseAcksOf(String orderingKey) { unacked = orderingKey; }
                public void send(String id, String orderingKey, String type, byte[] payload) throws java.io.IOException {
                    System.out.println(String.join(" ", "received", orderingKey, id, type, new String(payload, "UTF-8")));
                    if (orderingKey.equals(unacked)) throw new java.io.IOException("No ack");
                }
            }
            """;

    private static Project shop() throws IOException {
        return new Project()
                .java(Guide.quote("topics/recipes.md", "java", "class Forwarder"))
                .java(STAND_IN);
    }

    private static List<String> received(Application shop, UUID order) {
        return shop.printed().stream()
                .filter(line -> line.startsWith("received " + order))
                .toList();
    }

    @Test
    void anUnackedEventIsSentAgainWithItsIdAndBlocksOnlyItsAggregate() throws Exception {
        UUID other = new UUID(0, 1);
        try (Application shop = shop().properties(Tutorial.SHORT_DELAYS)
                .properties("outbox.attempts.max=1000")
                .deploy()) {
            shop.call("StandIn", "loseAcksOf", ORDER.toString());
            shop.fire(shop.create("OrderPlaced", ORDER, ONE));
            String id = shop.rows("SELECT id FROM outbox_event").get(0);
            String first = "received %s %s order.placed {\"orderId\":\"%s\",\"total\":1}".formatted(ORDER, id, ORDER);
            shop.fire(shop.create("OrderPlaced", ORDER, TEN), shop.create("OrderPlaced", other, TEN));

            shop.startNode();

            shop.assertRows("SELECT COUNT(*) FROM invoice", "3");
            shop.eventually(() -> assertThat(received(shop, other)).hasSize(1));
            shop.eventually(() ->
                    assertThat(received(shop, ORDER)).hasSizeGreaterThan(1).containsOnly(first));

            shop.call("StandIn", "loseAcksOf", "");

            shop.eventually(
                    () -> assertThat(received(shop, ORDER)).last().asString().endsWith("\"total\":10}"));
            List<String> all = received(shop, ORDER);
            assertThat(all.subList(0, all.size() - 1)).containsOnly(first);
        }
    }

    @Test
    void aSensitiveEventReachesTheBrokerInPlainText() throws Exception {
        try (Application shop = shop().java(Guide.quote("topics/security.md", "java", "record PaymentTaken"))
                .properties("outbox.payload.keys=2026a:" + Tutorial.KEY)
                .deploy()) {
            shop.fire(shop.create("PaymentTaken", ORDER, "DE02"));

            shop.outbox().relay();

            assertThat(received(shop, ORDER)).singleElement().asString().contains("\"iban\":\"DE02\"");
        }
    }
}
