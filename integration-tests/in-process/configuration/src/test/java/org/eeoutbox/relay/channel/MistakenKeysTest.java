package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.relay.channel.MessagingKeysTest.WAR;

import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that are probably mistakes, and fail the start. The notation is that of {@link MessagingKeysTest}. */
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
    void aReferenceThatIsNotClosedIsReported(String topic) {
        assertMistake(KAFKA + "STAGE=test out.orders.topic=" + topic, "outgoing.orders.topic", "closing '}'");
    }

    @Test
    void aReferenceWithoutANameIsReported() {
        assertMistake(KAFKA + "out.orders.client.id=a${}b", "orders.client.id", "without a name");
    }

    @Test
    void aPasswordThatOpensAReferenceIsNotQuotedAndCanBeEscaped() {
        String password = KAFKA + "out.orders.ssl.key.password=";

        assertMistake(password + "a${S3CRET", "backslash").hasMessageNotContaining("S3CRET");
        assertSilent(password + "a\\${S3CRET");
    }

    @Test
    void theVariableIsNamedEvenIfItsKeyIsRequired() {
        DeploymentFacts facts = facts("outbox.channels=orders,parcels out.parcels.connector=${X}");
        DeploymentPlan plan = new ChannelPlanner(facts).plan();

        assertThat(plan.problems()).isNotEmpty();
        assertThatThrownBy(() -> new KeyChecks(facts).reportMistakes(plan, true))
                .hasMessageContaining("${X}");
    }

    @Test
    void aPasswordThatLooksLikeAReferenceIsNotQuoted() {
        assertMistake(KAFKA + "out.orders.ssl.key.password=a${s3Cret}z", "ssl.key.password")
                .hasMessageNotContaining("s3Cret");
    }

    @Test
    void aQueuesLoopbackHasToNameItsDestination() {
        String meant = "mp.messaging.incoming.orders-loopback.destination=jms/orders";
        String topic = "mp.messaging.outgoing.orders.destination-type=topic";
        assertMistake(JMS.strip(), "each gets only a part", meant, topic, "fire a second event");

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

        assertThat(warnings(tls + NO_HOST_CHECK))
                .singleElement()
                .asString()
                .contains("WARNING OUTBOX-344", "outgoing.orders.", "incoming.orders-loopback.");
        assertSilent(tls + NO_HOST_CHECK + "https");
        assertSilent(tls.strip());
        assertSilent(KAFKA + "all.outbox-kafka.security.protocol=PLAINTEXT " + NO_HOST_CHECK);
    }

    private static AbstractThrowableAssert<?, ?> assertMistake(String settings, String... texts) {
        return assertThatThrownBy(() -> warnings(settings))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageNotContaining(" problems:")
                .hasMessageContainingAll(texts);
    }

    private static void assertSilent(String settings) {
        assertThat(warnings(settings)).as(settings).isEmpty();
    }

    private static List<String> warnings(String settings) {
        DeploymentFacts facts = facts(settings);
        return PlanLog.of(() -> {
            new KeyChecks(facts).reportMistakes(new ChannelPlanner(facts).plan(), true);
            MessagingKeysTest.ignored(facts);
        });
    }

    private static DeploymentFacts facts(String settings) {
        return MessagingKeysTest.facts("orders", settings, WAR);
    }
}
