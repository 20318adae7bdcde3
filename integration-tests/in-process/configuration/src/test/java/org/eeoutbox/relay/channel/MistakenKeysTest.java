package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.relay.channel.MessagingKeysTest.WAR;

import java.util.List;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that set 4 or 5 refuses, and that the older sets deploy with one warning. The notation is that of {@link MessagingKeysTest}. */
@Tag("guard")
class MistakenKeysTest {

    private static final String KAFKA = "out.orders.connector=outbox-kafka in.orders-loopback.group.id=shop ";
    private static final String JMS = "out.orders.connector=outbox-jms out.orders.destination=jms/orders ";
    private static final String NO_HOST_CHECK = "all.outbox-kafka.ssl.endpoint.identification.algorithm=";

    @ParameterizedTest
    @CsvSource({
        KAFKA + "out.orders.topic=${X}.orders, outgoing.orders.topic, test",
        KAFKA + "out.orders.topic=orders.${X}, outgoing.orders.topic, test",
        KAFKA + "out.orders.topic=${stage}.orders stage=${X}, outgoing.orders.topic, test",
        KAFKA + "out.orders.topic=${Y:${X}}.orders, outgoing.orders.topic, test",
        KAFKA + "out.orders.topic=${topic${X}} topic=a topic2=b, outgoing.orders.topic, 2",
        KAFKA + "out.orders.topic=${X} X=, outgoing.orders.topic, test",
        KAFKA
                + "out.orders.topic=orders %prod.out.orders.topic=${X} mp.config.profile=prod, outgoing.orders.topic, test",
        KAFKA + "MP_MESSAGING_OUTGOING_ORDERS_TOPIC=${X}.orders, MP_MESSAGING_OUTGOING_ORDERS_TOPIC, test",
        KAFKA + "out.orders.ssl.key.password=${X}, ssl.key.password, secret",
        KAFKA + "in.orders-loopback.topic=${X}.orders, orders-loopback.topic, test",
        KAFKA + "out.orders.topic=${X}.orders outbox.relay=off, outgoing.orders.topic, test",
        KAFKA + "all.outbox-kafka.bootstrap.servers=${X}, outbox-kafka.bootstrap.servers, localhost:9092",
        KAFKA + "kafka.bootstrap.servers=${X}, kafka.bootstrap.servers, localhost:9092",
        KAFKA + "outbox.kafka.shared-login=true kafka.security.protocol=${X}, kafka.security.protocol, SSL",
        "out.orders.connector=${X} in.orders-loopback.group.id=shop, outgoing.orders.connector, outbox-kafka",
        "out.orders.connector=outbox-rabbitmq in.orders-loopback.queue.name=q out.orders.virtual-host=${X}, virtual-host, test",
        JMS + "in.orders-loopback.destination=jms/orders out.orders.destination=${X}, outgoing.orders.destination, test"
    })
    void anUnsetVariableIsReportedUntilItIsSetOrHasADefault(String settings, String key, String value) {
        assertMistake(settings, key + "' refers to ${X}", "${X:}");

        assertSilent(settings + " X=" + value);
        assertSilent(settings.replace("${X}", "${X:" + value + "}"));
        assertSilent(settings.replace("${X}", "${X:}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                KAFKA + "%prod.out.orders.topic=${X}.orders",
                KAFKA + "out.orders.topic=${X} %dev.out.orders.topic=orders mp.config.profile=dev",
                KAFKA + "out.orders.topic=${X} MP_MESSAGING_OUTGOING_ORDERS_TOPIC=orders",
                KAFKA + "out.orders.topic=${Y:${X}} Y=orders",
                KAFKA + "out.orders.topic=${X}orders X=",
                KAFKA + "out.orders.topic=${optional} optional=${X:}",
                KAFKA + "out.orders.client.id=\\${X}",
                KAFKA + "out.orders.client.id=${X} mp.config.property.expressions.enabled=false",
                KAFKA
                        + "out.orders.bootstrap.servers=localhost:9092 kafka.bootstrap.servers=${X} all.outbox-kafka.bootstrap.servers=${X}",
                KAFKA + "in.orders-loopback.enabled=false in.orders-loopback.topic=${X}",
                KAFKA + "in.orders-loopback.enabled=false outbox.relay=off out.orders.topic=${X}",
                KAFKA + "all.outbox-jms.password=${X} kafka.ssl.key.password=${X} shop.url=${X}",
                "out.borders.connector=smallrye-kafka out.borders.topic=${X}",
                "%prod.out.orders.connector=outbox-kafka out.orders.topic=${X} kafka.bootstrap.servers=${X}"
            })
    void aReferenceThatChangesNothingIsNotReported(String settings) {
        assertSilent(settings);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${STAGE.orders",
                "orders.${STAGE",
                "${STAGE:test.orders",
                "${A.${B}",
                "${name} name=${STAGE.orders",
                "orders${"
            })
    void onlySet5RefusesAReferenceThatIsNotClosed(String topic) {
        String settings = KAFKA + "STAGE=test out.orders.topic=" + topic;

        assertThat(warnings(4, settings))
                .singleElement()
                .asString()
                .contains("OUTBOX-115", "outgoing.orders.topic", "closing '}'");
        assertThatThrownBy(() -> warnings(5, settings)).hasMessageContainingAll("outgoing.orders.topic", "closing '}'");
    }

    @Test
    void aReferenceWithoutANameIsReported() {
        assertMistake(KAFKA + "out.orders.client.id=a${}b", "orders.client.id", "without a name");
    }

    @Test
    void aPasswordThatOpensAReferenceIsNotQuotedAndCanBeEscaped() {
        String password = KAFKA + "out.orders.ssl.key.password=";

        assertThat(warnings(4, password + "a${S3CRET"))
                .singleElement()
                .asString()
                .contains("backslash")
                .doesNotContain("S3CRET");
        assertSilent(password + "a\\${S3CRET");
    }

    @Test
    void theVariableIsNamedEvenIfItsKeyIsRequired() {
        DeploymentFacts facts = facts(4, "outbox.channels=orders,parcels out.parcels.connector=${X}");
        DeploymentPlan plan = new ChannelPlanner(facts).plan();

        assertThat(plan.problems()).isNotEmpty();
        assertThatThrownBy(() -> new KeyChecks(facts).reportMistakes(plan, true))
                .hasMessageContaining("${X}");
    }

    @Test
    void aPasswordThatLooksLikeAReferenceIsNotQuoted() {
        assertThat(warnings(3, KAFKA + "out.orders.ssl.key.password=a${s3Cret}z"))
                .singleElement()
                .asString()
                .contains("ssl.key.password")
                .doesNotContain("s3Cret");
    }

    @Test
    void aQueuesLoopbackHasToNameItsDestination() {
        String meant = "mp.messaging.incoming.orders-loopback.destination=jms/orders";
        String topic = "mp.messaging.outgoing.orders.destination-type=topic";
        assertMistake(JMS.strip(), "each gets only a part", meant, topic);
        assertThat(warnings(3, JMS.strip())).singleElement().asString().contains("fire a second event");

        assertSilent(JMS + meant);
        assertSilent(JMS + "MP_MESSAGING_INCOMING_ORDERS_LOOPBACK_DESTINATION=jms/orders");
        assertSilent(JMS + topic + " in.orders-loopback.subscription=shop");
        assertSilent(JMS + "all.outbox-jms.destination-type=jakarta.jms.Topic in.orders-loopback.subscription=shop");
        assertSilent(JMS + "in.orders-loopback.enabled=false");
        assertSilent(JMS + "in.orders-loopback.connector=outbox-jms");
    }

    @Test
    void turningHostVerificationOffIsLoggedOnce() {
        String tls = KAFKA + "all.outbox-kafka.security.protocol=SSL ";

        assertThat(warnings(4, tls + NO_HOST_CHECK))
                .singleElement()
                .asString()
                .contains("WARNING OUTBOX-344", "outgoing.orders.", "incoming.orders-loopback.");
        assertSilent(tls + NO_HOST_CHECK + "https");
        assertSilent(tls.strip());
        assertSilent(KAFKA + "all.outbox-kafka.security.protocol=PLAINTEXT " + NO_HOST_CHECK);
    }

    private static void assertMistake(String settings, String... texts) {
        for (int set = 1; set <= 3; set++) {
            assertThat(warnings(set, settings))
                    .singleElement()
                    .asString()
                    .startsWith("WARNING OUTBOX-115")
                    .contains(texts);
        }
        assertThatThrownBy(() -> warnings(4, settings))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(texts);
    }

    private static void assertSilent(String settings) {
        assertThat(warnings(4, settings)).as(settings).isEmpty();
        assertThat(warnings(5, settings)).as(settings).isEmpty();
    }

    private static List<String> warnings(int set, String settings) {
        DeploymentFacts facts = facts(set, settings);
        return PlanLog.of(() -> {
            new KeyChecks(facts).reportMistakes(new ChannelPlanner(facts).plan(), true);
            MessagingKeysTest.ignored(facts);
        });
    }

    private static DeploymentFacts facts(int set, String settings) {
        return MessagingKeysTest.facts("orders", "outbox.defaults=" + set + " " + settings, WAR);
    }
}
