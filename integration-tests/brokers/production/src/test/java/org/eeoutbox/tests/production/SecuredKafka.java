package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;

/** A broker with ACLs, and a listener for each login of the documentation. The tests read through its plain listener. */
final class SecuredKafka implements AutoCloseable {

    static final String PASSWORD = "scram-Secret-29";
    static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private static final String KEYSTORE_PASSWORD = "keystore-Secret-53";
    private static final String PAGE = "topics/brokers/kafka-security.md";
    private static final String KAFKA = "org.apache.kafka.common.security.";

    /** What users mount at /etc/kafka. */
    final Path mounted;

    final TokenServer tokens;
    final KafkaBroker broker;

    private final Admin admin;
    private final int saslPort = Ports.choose(0);
    private final int tlsPort = Ports.choose(0);

    SecuredKafka(Path directory) throws Exception {
        mounted = Files.createDirectories(directory.resolve("mounted"));
        Files.writeString(mounted.resolve("password"), PASSWORD);
        createKey("broker", "ca.crt");
        createKey("shop", "shop.crt");
        tokens = new TokenServer();
        broker = start(directory.resolve("kafka"));
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "shop", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD)))
                .all()
                .get();
    }

    private void createKey(String name, String certificate) throws IOException {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String store = " -alias " + name + " -keystore " + name + ".p12 -storepass " + KEYSTORE_PASSWORD;
        for (String arguments : List.of(
                "-genkeypair -keyalg EC -dname CN=" + name + " -ext san=ip:127.0.0.1" + store,
                "-exportcert -rfc -file " + certificate + store)) {
            Command.run(
                    mounted,
                    Stream.concat(Stream.of(keytool), Pattern.compile(" ").splitAsStream(arguments))
                            .toList());
        }
    }

    private KafkaBroker start(Path directory) {
        String sasl = "listener.name.sasl.";
        return KafkaBroker.builder()
                .directory(directory)
                .systemProperty(ALLOWED_URLS, tokens.url("/keys"))
                .listener("SASL", saslPort, saslPort)
                .listener("TLS", tlsPort, tlsPort)
                .config(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_SSL,TLS:SSL")
                .config("auto.create.topics.enable", "false")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .config("super.users", "User:ANONYMOUS")
                .config("ssl.keystore.location", mounted.resolve("broker.p12").toString())
                .config("ssl.keystore.password", KEYSTORE_PASSWORD)
                .config("ssl.truststore.type", "PEM")
                .config("ssl.truststore.location", mounted.resolve("shop.crt").toString())
                .config("ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/")
                .config("listener.name.tls.ssl.client.auth", "required")
                .config(sasl + "sasl.enabled.mechanisms", "SCRAM-SHA-512,OAUTHBEARER")
                .config(sasl + "scram-sha-512.sasl.jaas.config", KAFKA + "scram.ScramLoginModule required;")
                .config(sasl + "oauthbearer.sasl.jaas.config", KAFKA + "oauthbearer.OAuthBearerLoginModule required;")
                .config(
                        sasl + "oauthbearer.sasl.server.callback.handler.class",
                        KAFKA + "oauthbearer.OAuthBearerValidatorCallbackHandler")
                .config("sasl.oauthbearer.jwks.endpoint.url", tokens.url("/keys"))
                .config("sasl.oauthbearer.expected.audience", "kafka")
                .config("sasl.oauthbearer.expected.issuer", "test")
                .start();
    }

    /** The documented settings below a heading, with this broker's addresses and a topic. */
    String settings(String heading, String topic) throws IOException {
        String settings = Docs.block(PAGE, "Secured Kafka", "properties") + Docs.block(PAGE, heading, "properties");
        return settings.replace(
                                "kafka.example.com:9093",
                                "127.0.0.1:" + (settings.contains("SASL_SSL") ? saslPort : tlsPort))
                        .replace("https://login.example.com/token", tokens.url("/token"))
                        .replace("/etc/kafka", mounted.toString())
                + "mp.messaging.outgoing.orders.topic=" + topic + "\noutbox.schema=create\n";
    }

    static Map<String, String> environment() {
        return Map.of("KAFKA_KEYSTORE_PASSWORD", KEYSTORE_PASSWORD, "KAFKA_CLIENT_SECRET", TokenServer.CLIENT_SECRET);
    }

    void create(NewTopic topic) throws InterruptedException, ExecutionException {
        admin.createTopics(List.of(topic)).all().get();
    }

    /** Creates a topic with the documented ACLs. */
    void createWithAcls(String topic) throws InterruptedException, ExecutionException {
        create(new NewTopic(topic, 3, (short) 1));
        allow(AclOperation.WRITE, ResourceType.TOPIC, topic);
        allow(AclOperation.READ, ResourceType.TOPIC, topic);
        allow(AclOperation.READ, ResourceType.GROUP, "*");
    }

    void allow(AclOperation operation, ResourceType type, String name) throws InterruptedException, ExecutionException {
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:shop", "*", operation, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    int inSyncReplicas(String topic) throws InterruptedException, ExecutionException {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .get(0)
                .isr()
                .size();
    }

    void assertNoSecretIn(String text) {
        List<String> secrets = new ArrayList<>(tokens.issued());
        secrets.add("-Secret-");
        assertThat(text.lines()).noneMatch(line -> secrets.stream().anyMatch(line::contains));
    }

    @Override
    public void close() {
        admin.close();
        broker.close();
        tokens.close();
    }
}
