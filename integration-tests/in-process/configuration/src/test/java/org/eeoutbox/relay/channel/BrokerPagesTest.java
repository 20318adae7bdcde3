package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.channel.MessagingKeysTest.BARE;
import static org.eeoutbox.relay.channel.MessagingKeysTest.WAR;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.eeoutbox.lab.Markdown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plans a deployment with the keys of each broker's guide. Unlike the test kit, this uses the connectors' own bindings, which
 * validate the attributes. Nothing connects to a broker.
 */
class BrokerPagesTest {

    private static final String OUTGOING = "mp.messaging.outgoing.";
    private static final String INCOMING = "mp.messaging.incoming.";

    @ParameterizedTest
    @ValueSource(strings = {"kafka.md", "jms.md", "rabbitmq.md", "amqp.md"})
    void thePublishersKeysAllTakeEffect(String page) throws IOException {
        assertPublishes(settings(page, OUTGOING));
    }

    @ParameterizedTest
    @CsvSource({"kafka.md, orders", "kafka.md, prices", "jms.md, orders", "rabbitmq.md, orders", "amqp.md, orders"})
    void theConsumersKeysAllTakeEffect(String page, String channel) throws IOException {
        assertConsumes(channel, settings(page, "." + channel + ".", OUTGOING));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-512", "PKCS12", "OAUTHBEARER"})
    void eachLoginServesBothDirections(String login) throws IOException {
        String settings = settings("kafka-security.md", ".connector=")
                + settings("kafka-security.md", login)
                + "KAFKA_KEYSTORE_PASSWORD=secret\nKAFKA_CLIENT_SECRET=secret\n";

        assertPublishes(settings);
        assertConsumes("orders", settings.replace(OUTGOING, INCOMING) + INCOMING + "orders.group.id=billing.orders");
    }

    @Test
    void anUnsafeSettingFailsTheDeployment() throws IOException {
        String settings = settings("kafka.md", OUTGOING) + OUTGOING + "orders.acks=1\noutbox.channels=orders";

        assertThat(new ChannelPlanner(facts(settings, List.of(), WAR)).plan().problems())
                .extracting(Throwable::getMessage)
                .containsExactly(
                        "'mp.messaging.outgoing.orders.acks' is '1'; it must be all: anything else loses acked events.");
    }

    private static void assertPublishes(String settings) throws IOException {
        for (MessagingSupport support : packagings(settings)) {
            DeploymentFacts facts = facts(settings + "\noutbox.channels=orders", List.of(), support);

            assertThat(MessagingKeysTest.deploy(facts).brokers()).hasSize(1);
            assertThat(MessagingKeysTest.ignored(facts)).isEmpty();
        }
    }

    private static void assertConsumes(String channel, String settings) throws IOException {
        for (MessagingSupport support : packagings(settings)) {
            DeploymentFacts facts = facts(settings, List.of(channel), support);

            assertThat(MessagingKeysTest.deploy(facts).subscriptions()).containsOnlyKeys(channel);
            assertThat(MessagingKeysTest.ignored(facts)).isEmpty();
        }
    }

    /** Only the outbox's own connectors work without Reactive Messaging. */
    private static List<MessagingSupport> packagings(String settings) {
        return settings.contains("connector=outbox-") ? List.of(WAR, BARE) : List.of(WAR);
    }

    private static DeploymentFacts facts(String settings, List<String> consumed, MessagingSupport support)
            throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(settings));
        Map<String, String> values = new HashMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
        return MessagingKeysTest.facts(MessagingKeysTest.config(values), consumed, Map.of(), support);
    }

    /** Joins the page's properties blocks that contain the first text and none of the others. */
    private static String settings(String page, String with, String... without) throws IOException {
        return blocks(page, "properties").stream()
                .filter(block ->
                        block.contains(with) && List.of(without).stream().noneMatch(block::contains))
                .collect(Collectors.joining());
    }

    private static List<String> blocks(String page, String language) {
        return Markdown.page("docs/topics/brokers/" + page).code(language);
    }
}
