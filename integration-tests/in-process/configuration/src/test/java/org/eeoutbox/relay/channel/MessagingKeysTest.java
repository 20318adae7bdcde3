package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.Reader;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.relay.consumer.ConsumerFacts;
import org.eeoutbox.relay.consumer.ConsumerMethod;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.eeoutbox.relay.messaging.MessagingConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What becomes of each key under {@code mp.messaging}. The application consumes its own events, so without a connector
 * its channel is local. It also has a channel of Reactive Messaging's own, {@code borders}. In the tables, {@code out.},
 * {@code in.} and {@code all.} stand for the three prefixes, and a name in capitals is an environment variable.
 */
class MessagingKeysTest {

    private static final String DERIVED_NAMES = "outbox.messaging.derived-names=true";
    private static final Set<String> OWN = Set.of("outbox-jms", "outbox-kafka", "outbox-rabbitmq");
    static final MessagingSupport WAR = MessagingSupport.of(true, true, false, OWN, Set.of());
    static final MessagingSupport BARE = MessagingSupport.of(true, false, false, OWN, Set.of());

    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    @TempDir
    Path classes;

    @BeforeEach
    void enterTheApplication() throws IOException {
        enter(classes);
    }

    @AfterEach
    void leaveTheApplication() {
        Thread.currentThread().setContextClassLoader(loader);
    }

    private void enter(Path root) throws IOException {
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {root.toUri().toURL()}, loader));
    }

    /** Any other setting comes from a source that others may share. */
    private void ownFile(String suffix, String line) throws IOException {
        Path folder = Files.createDirectories(classes.resolve("META-INF"));
        Files.write(
                folder.resolve("microprofile-config" + suffix + ".properties"),
                settings(line).entrySet().stream().map(Object::toString).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # channel   | written                                      | intended
            orders      | out.order.connector                          | out.orders.connector
            orders      | out.oredrs.connector                         | out.orders.connector
            orders      | out.Orders.connector                         | out.orders.connector
            orders      | out.orders.conector                          | out.orders.connector
            orders      | out.order.conector                           | out.orders.connector
            orders      | out.orders.type                              | out.orders.connector
            orders      | in.order.connector                           | in.orders.connector
            orders      | mp.mesaging.outgoing.orders.connector        | out.orders.connector
            orders      | mp.messaging.outgoin.orders.connector        | out.orders.connector
            paid-orders | out.paid_orders.connector                    | out.paid-orders.connector
            paid-orders | out.paidOrders.connector                     | out.paid-orders.connector
            paid-orders | MP_MESSAGING_OUTGOING_PAID-ORDERS_CONNECTOR  | MP_MESSAGING_OUTGOING_PAID_ORDERS_CONNECTOR
            shop.orders | out.shop-orders.connector                    | out.shop.orders.connector
            """)
    void aConnectorThatMissesALocalChannelFailsWithBothKeys(String channel, String written, String intended)
            throws IOException {
        ownFile("", written + "=outbox-kafka");
        for (MessagingSupport support : List.of(WAR, BARE)) {
            DeploymentFacts facts = withDerivedNames(channel, written + "=outbox-kafka", support);

            assertThat(new ChannelPlanner(facts).plan().problems())
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.getMessage())
                            .contains("'" + key(written) + "' has no effect", "Write '" + key(intended) + "'"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "orders, out.orders.conector",
        "orders, out.order.conector",
        "orders, out.orders.type",
        "orders, mp.mesaging.outgoing.orders.connector",
        "orders, mp.messaging.outgoin.orders.connector",
        "orders, MP_MESSAGING_OUTGOING_ORDERS_CONECTOR",
        "paid-orders, MP_MESSAGING_OUTGOING_PAID-ORDERS_CONNECTOR"
    })
    void aKeyThatIsRightForNoChannelFailsFromASharedSourceToo(String channel, String written) {
        assertThat(new ChannelPlanner(withDerivedNames(channel, written + "=outbox-kafka", WAR))
                        .plan()
                        .problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.getMessage())
                        .contains("'" + key(written) + "' has no effect")
                        .doesNotContain("enabled"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "%prod."})
    void aSimilarNameInTheApplicationsFileFailsAndOffersTheHarmlessRemedy(String profile) throws IOException {
        String settings = profile + "out.job.connector=outbox-kafka mp.config.profile=prod";
        ownFile("", settings);

        assertThat(new ChannelPlanner(withDerivedNames("jobs", settings, WAR))
                        .plan()
                        .problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem)
                        .hasMessageContainingAll(key("out.jobs.connector"), key("out.job.enabled=false")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # channel   | shared prefix                     | intended                                    | remedy
            jobs        | out.job.                          | out.jobs.connector                          | out.job.enabled
            jobs        | in.job.                           | in.jobs.connector                           | in.job.enabled
            orders      | MP_MESSAGING_OUTGOING_ORDER_      | MP_MESSAGING_OUTGOING_ORDERS_CONNECTOR      | out.order.enabled
            paid-orders | MP_MESSAGING_OUTGOING_PAID_ORDER_ | MP_MESSAGING_OUTGOING_PAID_ORDERS_CONNECTOR | out.paid.order.enabled
            """)
    void aSimilarNameInASharedSourceDeploysWithOneErrorAndAHealthDetail(
            String channel, String prefix, String intended, String remedy) throws IOException {
        ownFile("", "outbox.schema=create");
        ConfigKey shared = ConfigKey.of(prefix);
        String connector = prefix + shared.spell("connector");
        String settings = connector + "=outbox-kafka " + prefix + shared.spell("security.protocol") + "=SSL";
        DeploymentFacts facts = withDerivedNames(channel, settings, WAR);

        assertThat(deploy(facts).channel(channel).isLocal()).isTrue();
        assertThat(PlanLog.of(() -> ignored(facts)))
                .singleElement()
                .asString()
                .contains("SEVERE OUTBOX-382", key(connector), key(intended), key(remedy) + "=false");
        assertThat(ignored(facts)).singleElement().matches(IgnoredKey::isSevere);

        String strict = settings + " outbox.messaging.strict=true";
        assertThatThrownBy(() -> ignored(withDerivedNames(channel, strict, WAR)))
                .hasMessageContaining(key(remedy));
        assertThat(ignored(withDerivedNames(channel, strict + " " + remedy + "=false", WAR)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"out.paid-order.enabled", "MP_MESSAGING_OUTGOING_PAID_ORDER_ENABLED"})
    void aVariablesChannelWithAHyphenCanBeDisabled(String enabled) {
        String settings = "MP_MESSAGING_OUTGOING_PAID_ORDER_CONNECTOR=outbox-kafka " + enabled + "=false";

        assertThat(ignored(withDerivedNames("paid-orders", settings, WAR))).isEmpty();
    }

    @Test
    void aNodeThatDoesNotPublishOnlyWarnsOfAMisspeltConnector() {
        assertThat(ignored(withDerivedNames("orders", "outbox.relay=off out.orders.conector=outbox-kafka", WAR)))
                .singleElement()
                .matches(each -> !each.isSevere());
    }

    @Test
    void anEmptySystemPropertyUnsetsAVariable() {
        DeploymentFacts facts = layered(
                "orders",
                "MP_MESSAGING_OUTGOING_ORDERS_CONNECTOR=outbox-kafka MP_MESSAGING_OUTGOING_ORDERS_TOPIC=t",
                "out.orders.connector=");

        assertThat(deploy(facts).channel("orders").isLocal()).isTrue();
        assertThat(ignored(facts)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"${unset}", "${vault::secret}", "${loop}"})
    void aDisabledChannelMayHaveAnExpressionThatCannotBeResolved(String expression) {
        for (String prefix : List.of("out.invoices.", "out.borders.", "in.orders-loopback.")) {
            String settings = "loop=${loop} out.orders.connector=outbox-kafka " + prefix + "connector=smallrye-kafka "
                    + prefix + "enabled=false " + prefix + "client.id=" + expression;

            assertThat(ignored(withDerivedNames("orders", settings, WAR))).isEmpty();
        }
    }

    @Test
    void anEnabledChannelMayNot() {
        String settings = "loop=${loop} out.orders.connector=outbox-kafka out.orders.client.id=${loop}";

        assertThatThrownBy(() -> ignored(withDerivedNames("orders", settings, WAR)))
                .hasMessageContaining("loop");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void attributesMayWaitForAConnectorInAnInactiveProfilesFile(boolean packed, @TempDir Path lib) throws IOException {
        ownFile("", "out.orders.topic=t");
        ownFile("-live", "out.orders.connector=outbox-kafka");
        ownFile("-malformed", "folder=C:\\users");
        if (packed) {
            Path jar = lib.resolve("my shop.jar");
            ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), ".");
            enter(jar);
        }

        assertThat(ignored(withDerivedNames("orders", "out.orders.topic=t", WAR)))
                .isEmpty();
        assertThat(ignored(withDerivedNames("invoices", "out.invoices.topic=t", WAR)))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"SMALLRYE_CONFIG_PROFILE=prod", "SMALLRYE_CONFIG_PROFILE=eu SMALLRYE_CONFIG_PROFILE_PARENT=prod"
            })
    void smallRyesOwnKeySelectsTheProfileToo(String profile) {
        String variables = profile + " _PROD_MP_MESSAGING_OUTGOING_PAID_ORDERS_CONNECTOR=outbox-kafka"
                + " _PROD_MP_MESSAGING_OUTGOING_PAID_ORDERS_DESTINATION_TEMPLATE=e.{aggregateType}";
        DeploymentFacts facts = withDerivedNames("paid-orders", variables, WAR);

        assertThat(deploy(facts).brokers()).hasSize(1);
        assertThat(ignored(facts)).isEmpty();
    }

    @Test
    void aVariableMayHaveTheExactNameOfAKeyInCamelCase() {
        DeploymentFacts facts = layered(
                "paidOrders",
                "out.paidOrders.connector=outbox-kafka out.paidOrders.topic=t outbox.consumer.paidOrders.timeout=1min"
                        + " in.paidOrders-loopback.group.id=g",
                "outbox.messaging.strict=true");

        assertThat(deploy(facts).brokers()).hasSize(1);
        assertThat(PlanLog.of(() -> ignored(facts))).isEmpty();
    }

    private static DeploymentFacts layered(String channel, String variables, String systemProperties) {
        Config config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(
                        new EnvConfigSource(settings(variables), 300),
                        new PropertiesConfigSource(
                                settings(systemProperties + " outbox.channels=" + channel), "system", 400))
                .build();
        return facts(config, List.of(channel), Map.of(), WAR);
    }

    @Test
    void aVariableWithAHyphenIsFineWhereTheServerReadsIt() {
        Map<String, String> variables = Map.of(
                "OUTBOX_CHANNELS",
                "paid-orders",
                "MP_MESSAGING_OUTGOING_PAID-ORDERS_CONNECTOR",
                "outbox-kafka",
                "OUTBOX_MESSAGING_DERIVED_NAMES",
                "true");
        Config config = new SmallRyeConfigBuilder()
                .withSources(new EnvConfigSource(variables, 300))
                .build();
        DeploymentFacts facts = facts(config, List.of("paid-orders"), Map.of(), WAR);

        assertThat(deploy(facts).brokers()).hasSize(1);
        assertThat(ignored(facts)).isEmpty();
    }

    @Test
    void aChannelWithoutConsumersNamesTheMisspeltKeyToo() throws IOException {
        ownFile("", "out.order.connector=outbox-kafka");
        Config config = config(settings("outbox.channels=orders out.order.connector=outbox-kafka"));

        assertThat(new ChannelPlanner(facts(config, List.of(), Map.of(), WAR))
                        .plan()
                        .problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem).hasMessageContaining("outgoing.order.connector"));
    }

    @Test
    void aWorkingIncomingConnectorIsNotTakenForAMisspeltOne() {
        assertThat(new ChannelPlanner(withDerivedNames("orders", "in.orders.connector=outbox-kafka", WAR))
                        .plan()
                        .problems())
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem).hasMessageContainingAll("which has no connector: set", "stop firing them"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # connector     | ignored                                       | kind     | advice names
            outbox-kafka    | in.orders-loopback.group-id                   | SETTING  | in.orders-loopback.group.id
            smallrye-kafka  | in.orders-loopback.group-id                   | SETTING  | in.orders-loopback.group.id
            liberty-kafka   | in.orders-loopback.group-id                   | SETTING  | in.orders-loopback.group.id
            outbox-kafka    | out.orders.topics                             | SETTING  | out.orders.topic
            smallrye-kafka  | out.orders.topics                             | SETTING  | out.orders.topic
            liberty-kafka   | out.orders.topics                             | SETTING  | out.orders.topic
            outbox-kafka    | out.orders.security-protocol                  | SECURITY | out.orders.security.protocol
            smallrye-kafka  | out.orders.security-protocol                  | SECURITY | out.orders.security.protocol
            liberty-kafka   | out.orders.security-protocol                  | SECURITY | out.orders.security.protocol
            outbox-kafka    | out.orders.security_protocol                  | SECURITY | out.orders.security.protocol
            outbox-kafka    | out.orders.secrity.protocol                   | SECURITY | out.orders.security.protocol
            outbox-kafka    | out.order.security.protocol                   | SECURITY | out.orders.security.protocol
            outbox-kafka    | all.outbox-kafka.security-protocol            | SECURITY | all.outbox-kafka.security.protocol
            outbox-kafka    | all.outbox-kafak.sasl.mechanism               | SECURITY | all.outbox-kafka.sasl.mechanism
            outbox-kafka    | out.orders.ssl.enabled                        | SECURITY | out.orders.security.protocol
            outbox-kafka    | MP_MESSAGING_OUTGOING_ORDERS_SECURITY_PROTOCL | SECURITY | MP_MESSAGING_OUTGOING_ORDERS_SECURITY_PROTOCOL
            outbox-kafka    | MP_MESSAGING_OUTGOING_ORDER_TOPIC             | SETTING  | MP_MESSAGING_OUTGOING_ORDERS_TOPIC
            outbox-kafka    | out.orders.compression                        | SETTING  | out.orders.compression.type
            smallrye-kafka  | out.orders.compression                        | SETTING  | out.orders.compression.type
            outbox-kafka    | out.orders-loopback.group.id                  | SETTING  | in.orders-loopback.group.id
            outbox-rabbitmq | out.orders.trust.store.path                   | SECURITY | out.orders.trust-store-path
            outbox-rabbitmq | out.orders.exchange-name                      | SETTING  | out.orders.exchange.name
            outbox-jms      | out.orders.pasword                            | SECURITY | out.orders.password
            smallrye-amqp   | out.orders.use.ssl                            | SECURITY | out.orders.use-ssl
            """)
    void anIgnoredKeyIsReportedWithTheClosestOne(
            String connector, String written, IgnoredKey.Kind kind, String closest) {
        String settings = "out.orders.connector=" + connector + " " + written + "=s3cret"
                + (connector.matches(".*(jms|amqp)") ? " in.orders-loopback.connector=" + connector : "");

        assertThat(audited(withDerivedNames("orders", settings, WAR)))
                .singleElement()
                .satisfies(ignored -> {
                    assertThat(ignored.key()).isEqualTo(key(written));
                    assertThat(ignored.kind()).isEqualTo(kind);
                    assertThat(ignored.message())
                            .contains("'" + key(closest) + "'")
                            .doesNotContain("s3cret");
                });
        assertThatThrownBy(() -> ignored(withDerivedNames("orders", settings + " outbox.messaging.strict=true", WAR)))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(key(written), key(closest), "outbox.messaging.strict");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # channel   | settings, the ignored one last                                                                    | advice
            orders      | out.orders.topic=t                                                                                | is local, because
            orders      | out.orders.connector=${unset}                                                                     | refers to a property that is not set
            orders      | out.invoices.topic=t out.invoices.connector=outbox-kafka                                          | no event and no consumer
            orders      | out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka all.smallrye-kafka.security.protocol=SSL | outbox-kafka.security.protocol
            orders-v1   | out.orders-v2.connector=outbox-kafka                                                              | no event and no consumer
            orders-a    | out.orders-b.connector=outbox-kafka                                                               | no event and no consumer
            orders2024  | out.orders2025.connector=outbox-kafka                                                             | no event and no consumer
            shop.orders | out."shop.orders".connector=outbox-kafka out.shop.orders.topic=t                                  | "shop.orders".topic
            """)
    void theseDeployWithAWarning(String channel, String settings, String advice) {
        String last = settings.substring(settings.lastIndexOf(' ') + 1, settings.lastIndexOf('='));

        assertThat(ignored(withDerivedNames(channel, settings, WAR)))
                .singleElement()
                .satisfies(ignored -> {
                    assertThat(ignored.key()).isEqualTo(key(last));
                    assertThat(ignored.advice()).contains(advice);
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "%prod.out.orders.connector=outbox-kafka",
                "%prod.out.orders.connector=outbox-kafka out.orders.topic=t out.orders.security.protocol=SSL"
                        + " in.orders-loopback.group.id=g all.outbox-kafka.linger.ms=0 mp.config.profile=dev",
                "%prod.out.orders.connector=outbox-kafka out.orders.topic=t mp.config.profile=prod",
                "out.orders.connector=${broker:} out.orders.topic=t",
                "out.orders.connector=outbox-kafka out.orders.topic=t %dev.out.orders.connector= mp.config.profile=dev",
                // Reactive Messaging's own channel, whose name is one letter from the outbox's.
                "out.borders.connector=smallrye-kafka out.borders.anything=1",
                "MP_MESSAGING_OUTGOING_BORDERS_CONNECTOR=smallrye-kafka",
                "out.orders.connector=smallrye-kafka out.borders.connector=smallrye-kafka"
                        + " out.borders.value.serializer=com.acme.S all.smallrye-kafka.schema.registry.url=u",
                // Another Kafka connector's.
                "out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka"
                        + " all.smallrye-kafka.security.protocol=SSL all.outbox-kafka.security.protocol=SSL",
                "out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka"
                        + " %prod.out.orders.connector=smallrye-kafka all.smallrye-kafka.security.protocol=SSL",
                // Another application's.
                "out.order.connector=outbox-kafka out.order.topic=t out.order.enabled=false",
                "out.invoices.connector=smallrye-kafka out.invoices.anything=1 all.smallrye-amqp.anything=1",
                "out.orders.connector=outbox-kafka MP_MESSAGING_OUTGOING_ORDERS_AUDIT_CONNECTOR=smallrye-kafka"
                        + " MP_MESSAGING_OUTGOING_ORDERS_AUDIT_TOPIC=t",
                // Plug-ins.
                "out.orders.connector=outbox-kafka out.orders.value.serializer="
                        + "org.eeoutbox.relay.channel.MessagingKeysTest$CustomSerializer out.orders.schema.registry.url=u"
                        + " out.orders.basic.auth.user.info=a:b out.orders.keys=1 all.outbox-kafka.acme.mode=1",
                "out.orders.connector=outbox-kafka out.orders.config.providers=dir"
                        + " out.orders.config.providers.dir.class=org.apache.kafka.common.config.provider.X",
                "out.orders.connector=smallrye-kafka out.orders.security_protocol=SSL out.orders.health-enabled=false"
                        + " in.orders-loopback.dead-letter-queue.linger.ms=1 in.orders-loopback.poll-timeout=5",
                "out.orders.connector=liberty-kafka in.orders-loopback.fast.ack=true",
                "out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka"
                        + " in.orders-loopback.failure-strategy=dead-letter-queue in.orders-loopback.linger.ms=1"
                        + " in.orders-loopback.dead-letter-queue.compression.type=lz4 all.outbox-kafka.group.id=g",
                "MP_MESSAGING_OUTGOING_ORDERS_CONNECTOR=outbox-kafka MP_MESSAGING_OUTGOING_ORDERS_LINGER_MS=0"
                        + " MP_MESSAGING_OUTGOING_ORDERS_DESTINATION_TEMPLATE=e.{aggregateType}"
                        + " MP_MESSAGING_INCOMING_ORDERS_LOOPBACK_GROUP_ID=g",
                "outbox.relay=off out.orders.connector=outbox-kafka out.orders.topic=t"
            })
    void whatItsAuthorMeantDeploysWithoutAWarningEvenIfStrict(String settings) {
        assertThat(ignored(withDerivedNames("orders", settings + " outbox.messaging.strict=true", WAR)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # settings                                                              | line to paste
            out.mail.connector=outbox-kafka                                         | outbox.channels=mail
            out."shop.mail".connector=outbox-kafka                                  | outbox.channels=shop.mail
            MP_MESSAGING_OUTGOING_MAIL_CONNECTOR=outbox-kafka                       | outbox.channels=mail
            outbox.channels=a,b out.a.connector=outbox-kafka out.b.connector=outbox-kafka out.invoices.connector=outbox-kafka | outbox.channels=a,b,invoices
            """)
    void anUnusedOutgoingConnectorNamesTheLineThatDeclaresItsChannel(String settings, String line) {
        assertThat(PlanLog.of(() -> ignored(facts(config(settings(settings)), List.of(), Map.of(), WAR))))
                .singleElement()
                .asString()
                .contains("OUTBOX-250", "Outbox.append", "'" + line + "'");

        DeploymentFacts corrected = facts(config(settings(settings + " " + line)), List.of(), Map.of(), WAR);
        assertThat(ignored(corrected)).isEmpty();
        assertThat(deploy(corrected).relayed()).contains(line.replaceFirst(".*[=,]", ""));
    }

    @Test
    void anUnusedIncomingConnectorDoesNot() {
        assertThat(ignored(withDerivedNames("orders", "in.mail.connector=outbox-kafka", WAR)))
                .singleElement()
                .satisfies(ignored -> assertThat(ignored.advice()).doesNotContain("outbox.channels"));
    }

    /** A serializer of the application. */
    public static class CustomSerializer extends ByteArraySerializer {}

    /** The loopback channel finds it by its name. */
    public static class CustomDeserializer extends ByteArrayDeserializer {}

    @Test
    void theTestKitDoesNotMissTheBeansThatATestLeavesOut() {
        DeploymentFacts facts = withDerivedNames("orders", "out.invoices.connector=outbox-kafka", MessagingSupport.KIT);

        assertThat(new KeyChecks(facts).report(deploy(facts), false)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "out.shop.orders.connector=outbox-kafka out.shop.orders.topic=t in.shop.orders-loopback.group.id=g",
                "out.\"shop.orders\".connector=outbox-kafka out.\"shop.orders\".topic=t"
                        + " in.\"shop.orders-loopback\".group.id=g",
                "MP_MESSAGING_OUTGOING_SHOP_ORDERS_CONNECTOR=outbox-kafka MP_MESSAGING_OUTGOING_SHOP_ORDERS_TOPIC=t"
                        + " MP_MESSAGING_INCOMING_SHOP_ORDERS_LOOPBACK_GROUP_ID=g"
            })
    void aNameWithADotWorksWithAndWithoutQuotes(String settings) {
        DeploymentFacts facts = withDerivedNames("shop.orders", settings, BARE);
        DeploymentPlan plan = deploy(facts);

        List<ChannelProperties> channels =
                plan.channel("shop.orders").attributes(facts.config()).toList();
        assertThat(ChannelConfig.of("shop.orders", channels.get(0), Map.of()).getValue("topic", String.class))
                .isEqualTo("t");
        assertThat(ChannelConfig.of("shop.orders-loopback", channels.get(1), Map.of())
                        .getValue("group.id", String.class))
                .isEqualTo("g");
        assertThat(new MessagingConfig(facts.config(), channels).getPropertyNames())
                .contains(key("out.\"shop.orders\".connector"))
                .noneMatch(name -> name.matches("mp\\.messaging\\.\\w+\\.shop\\..*"));
        assertThat(ignored(facts)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "orders, out.orders.connector=outbox-kafka in.orders-loopback.group-id=g",
        "shop.orders, out.\"shop.orders\".connector=outbox-kafka in.shop.orders-loopback.group.id=g",
        "shop.orders, out.\"shop.orders\".connector=outbox-kafka in.shop.orders-loopback.group.id=g"
                + " out.shop.orders.connector=outbox-kafka"
    })
    void aGroupThatWasIgnoredStaysIgnored(String channel, String settings) {
        DeploymentFacts facts = withDerivedNames(channel, settings, BARE);

        assertThat(deploy(facts).subscriptions().get(channel).properties().value("group.id"))
                .hasValueSatisfying(group -> assertThat(group).endsWith("." + channel));
        assertThat(audited(facts)).anyMatch(each -> each.key().contains("group"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Outbox-Kafka", "OUTBOX_KAFKA", "outboxKafka"})
    void aConnectorsNameIgnoresCaseAndPunctuation(String name) {
        for (MessagingSupport support : List.of(WAR, BARE)) {
            DeploymentFacts facts = withDerivedNames(
                    "orders",
                    "out.orders.connector=" + name + " all." + name + ".security.protocol=SSL all.outbox-kafka.topic=t",
                    support);

            ChannelSettings channel = deploy(facts).brokers().get(0);

            assertThat(channel.connector()).isEqualTo("outbox-kafka");
            Config ofConnector = ChannelConfig.of("orders", channel.properties(facts.config()), Map.of());
            assertThat(ofConnector.getValue("security.protocol", String.class)).isEqualTo("SSL");
            assertThat(ofConnector.getValue("topic", String.class)).isEqualTo("t");
            assertThat(ignored(facts)).isEmpty();
        }
    }

    static Stream<Path> examples() throws IOException {
        try (Stream<Path> files =
                Files.walk(Path.of(System.getProperty("outbox.tests.examples", "../../../examples")))) {
            return files
                    .filter(file -> file.endsWith("src/main/resources/META-INF/microprofile-config.properties"))
                    .toList()
                    .stream();
        }
    }

    /** The examples are built after this module, so their channels are read from their sources. */
    @ParameterizedTest
    @MethodSource("examples")
    void noKeyOfAnExampleIsReported(Path file) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        Map<String, String> settings = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> settings.put(name, properties.getProperty(name)));
        Path sources = file.resolveSibling("../../java").normalize();
        Set<String> published = find(sources, "@Outboxed\\([^)]*channel = \"([^\"]+)\"");
        published.add("outbox");
        settings.put("outbox.channels", String.join(",", published));
        Set<String> consumed = find(sources, "@Incoming\\(\"([^\"]+)\"");
        published.stream()
                .filter(channel -> !settings.containsKey(key("out." + channel + ".connector")))
                .forEach(consumed::add);

        for (MessagingSupport support : List.of(WAR, BARE)) {
            assertThat(ignored(facts(config(settings), consumed, Map.of(), support)))
                    .isEmpty();
        }
    }

    private static Set<String> find(Path sources, String regex) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path source : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile(regex)
                        .matcher(Files.readString(source))
                        .results()
                        .forEach(each -> found.add(each.group(1)));
            }
        }
        return found;
    }

    static List<IgnoredKey> ignored(DeploymentFacts facts) {
        return new KeyChecks(facts).report(deploy(facts), true);
    }

    /** Lists the keys without an effect, including those that fail the deployment, as {@link RefusedKeysTest} shows. */
    private static List<IgnoredKey> audited(DeploymentFacts facts) {
        List<ChannelProperties> connected = deploy(facts).channels().values().stream()
                .flatMap(each -> each.attributes(facts.config()))
                .toList();
        return new KeyChecks(facts).audit().ignored(connected, List.of(), ChannelReader.bindings());
    }

    static DeploymentPlan deploy(DeploymentFacts facts) {
        ChannelPlanner planner = new ChannelPlanner(facts);
        DeploymentPlan early = planner.plan();
        assertThat(early.problems()).isEmpty();
        return planner.refine(
                early, new DeploymentFacts.Late(name -> Map.of(), true, channel -> Set.of("billing"), warning -> {}));
    }

    /** Derives the groups' names, so that a case has no key for its loopback channel unless it is about one. */
    private static DeploymentFacts withDerivedNames(String channel, String settings, MessagingSupport support) {
        return facts(channel, DERIVED_NAMES + " " + settings, support);
    }

    static DeploymentFacts facts(String channel, String settings, MessagingSupport support) {
        Config config = config(settings("outbox.channels=" + channel + " " + settings));
        return facts(config, List.of(channel), Map.of("borders", "@Channel at Customs.emitter"), support);
    }

    static DeploymentFacts facts(
            Config config, Collection<String> consumed, Map<String, String> users, MessagingSupport support) {
        Method method = Arrays.stream(ChannelPlanTest.Signatures.class.getDeclaredMethods())
                .filter(each -> each.getName().equals("event"))
                .findFirst()
                .orElseThrow();
        List<ConsumerMethod> methods = consumed.stream()
                .map(channel -> new ConsumerMethod(ChannelPlanTest.Signatures.class, method, List.of(channel)))
                .toList();
        return new DeploymentFacts(
                config,
                Set.of(),
                Set.of(),
                new ConsumerFacts(methods, Set.of(), Set.of(), List.of(), false, false),
                users,
                support);
    }

    static Map<String, String> settings(String line) {
        Map<String, String> settings = new HashMap<>();
        for (String setting : line.split(" +", -1)) {
            String[] parts = setting.split("=", 2);
            settings.put(key(parts[0]), parts[1]);
        }
        return settings;
    }

    private static String key(String shortened) {
        return shortened
                .replaceFirst("^(%\\w+\\.)?out\\.", "$1mp.messaging.outgoing.")
                .replaceFirst("^in\\.", "mp.messaging.incoming.")
                .replaceFirst("^all\\.", "mp.messaging.connector.");
    }

    static Config config(Map<String, String> settings) {
        Map<String, String> variables = new HashMap<>(settings);
        // As on Payara, which finds a variable only by the names that MicroProfile Config specifies.
        variables.keySet().removeIf(name -> !name.matches("(MP|OUTBOX|SMALLRYE|_PROD)_\\w+"));
        Map<String, String> file = new HashMap<>(settings);
        file.keySet().removeAll(variables.keySet());
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(file, "test", 100), new EnvConfigSource(variables, 300))
                .build();
    }
}
