package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.relay.channel.MessagingKeysTest.WAR;
import static org.eeoutbox.relay.channel.MessagingKeysTest.facts;
import static org.eeoutbox.relay.channel.MessagingKeysTest.ignored;
import static org.eeoutbox.relay.channel.MessagingKeysTest.settings;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which keys without an effect fail the deployment. The notation is that of {@link MessagingKeysTest}. */
class RefusedKeysTest {

    private static final String KAFKA =
            "out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka in.orders-loopback.group.id=g ";

    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    @TempDir
    Path classes;

    @BeforeEach
    void enterTheApplication() throws IOException {
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {classes.toUri().toURL()}, loader));
    }

    @AfterEach
    void leaveTheApplication() {
        Thread.currentThread().setContextClassLoader(loader);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # source | key                                           | the message names
            own      | out.orders.topics                             | orders.topic'
            shared   | out.orders.topics                             | orders.topic'
            own      | out.orders.ssl.enabled                        | orders.security.protocol
            shared   | MP_MESSAGING_OUTGOING_ORDERS_SSL_ENABLED      | ORDERS_SECURITY_PROTOCOL
            shared   | MP_MESSAGING_OUTGOING_ORDERS_PASSWORD         | does not read it
            shared   | all.outbox-kafka.ssl.enabled                  | outbox-kafka.security.protocol
            shared   | all.outbox-kafka.security-protocol            | outbox-kafka.security.protocol
            own      | in.orders-loopback.group-id                   | group.id
            own      | out.orders.destination                        | outgoing.orders.topic'
            own      | out.orders.exchange.name                      | the destination is 'orders'
            own      | out.order.topic                               | orders.topic
            own      | out.orders-loopback.group.id                  | incoming.orders-loopback.group.id
            own      | out.orders.kafka.security.protocol            | orders.security.protocol
            own      | all.smallrye-kafka.security.protocol          | outbox-kafka.security.protocol
            own      | outbox.consumer.ordres.timeout                | outbox.consumer.orders.timeout
            own      | outbox.channel.order.max-rate                 | outbox.channel.orders.max-rate
            """)
    void anEvidentMisspellingOrAnIgnoredSecurityKeyFails(String source, String key, String advice) throws IOException {
        DeploymentFacts facts = withKey(source, key);

        assertThatThrownBy(() -> ignored(facts))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(name(key), advice)
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # source | key
            shared   | out.order.topic
            shared   | out.order.security.protocol
            shared   | MP_MESSAGING_OUTGOING_ORDERS_AUDIT_PASSWORD
            shared   | MP_MESSAGING_OUTGOING_ORDERS_AUDIT_SASL_MECHANISM
            shared   | MP_MESSAGING_OUTGOING_ORDERS_USER_TOPIC
            shared   | all.smallrye-kafka.security.protocol
            shared   | all.outbox-kafka.basic.auth.user.info
            shared   | outbox.consumer.order.timeout
            shared   | outbox.channel.order.max-rate
            own      | outbox.consumer.invoices.timeout
            own      | outbox.channel.borders.max-rate
            shared   | out.orders.destination
            own      | out.orders.exchange.type
            own      | out.order.connector
            """)
    void aKeyThatMayBeForAnotherApplicationOrConnectorIsOnlyLogged(String source, String key) throws IOException {
        DeploymentFacts facts = withKey(source, key);

        assertThat(PlanLog.of(() -> ignored(facts))).singleElement().asString().contains(name(key));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # settings                                                               | the message names
            out.borders.connector=outbox-kafka out.borders.linger-ms=0               | borders.linger.ms
            out.orders.interceptor.classes=com.acme.I out.orders.topics=t            | other direction
            out.orders.interceptor.classes=com.acme.I out.orders.client-id=t         | orders.client.id
            out.orders.interceptor.classes=com.acme.I out.orders.ssl.enabled=true    | orders.security.protocol
            """)
    void aPlugInOrAnEmitterDoesNotHideIt(String settings, String advice) {
        DeploymentFacts facts = facts("orders", KAFKA + settings, WAR);

        assertThatThrownBy(() -> ignored(facts)).hasMessageContainingAll("has no effect", advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # own file                                                                                       | refused with
            out.orders.connector=outbox-jms out.orders.queue=sales                                           | orders.destination'
            in.orders.connector=outbox-kafka in.orders.destination=sales outbox.channels=                    | incoming.orders.topic'
            out.orders.connector=outbox-jms out.orders.queue=sales out.orders.destination=sales              |
            out.orders.connector=outbox-kafka out.orders.destination=sales out.orders.topic=sales            |
            out.orders.connector=outbox-kafka out.orders.destination=orders                                  |
            out.orders.connector=outbox-kafka out.orders.destination=sales all.outbox-kafka.topic=sales      |
            out.orders.connector=outbox-kafka out.orders.destination=sales %prod.mp.messaging.outgoing.orders.connector=outbox-jms |
            """)
    void aDestinationInAnotherConnectorsTermsFailsIfTheChannelWouldUseAnotherOne(String file, String advice)
            throws IOException {
        Files.write(
                Files.createDirectories(classes.resolve("META-INF")).resolve("microprofile-config.properties"),
                settings(file).entrySet().stream().map(Object::toString).toList());
        String consumer = file.startsWith("in.")
                ? " in.orders.group.id=g"
                : " in.orders-loopback.connector=outbox-kafka in.orders-loopback.group.id=g";
        DeploymentFacts facts = facts("orders", file + consumer, WAR);

        if (advice == null) {
            assertThat(PlanLog.of(() -> ignored(facts)))
                    .singleElement()
                    .asString()
                    .contains("does not read it");
        } else {
            assertThatThrownBy(() -> ignored(facts)).hasMessageContainingAll("the destination is 'orders'", advice);
        }
    }

    private DeploymentFacts withKey(String source, String key) throws IOException {
        if (source.equals("own")) {
            Path folder = Files.createDirectories(classes.resolve("META-INF"));
            Files.writeString(folder.resolve("microprofile-config.properties"), name(key) + "=s3cret");
        }
        return facts("orders", KAFKA + key + "=s3cret", WAR);
    }

    private static String name(String key) {
        return settings(key + "=").keySet().iterator().next();
    }
}
