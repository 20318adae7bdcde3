package org.eeoutbox.tests.production;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Login;
import org.eeoutbox.tests.production.app.Orders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An operator fixes one mistake after the other, without a restart, by what the log and the console say. */
class KafkaFailureCausesIT {

    private Shop shop;
    private PayaraMicro server;
    private SecuredKafka kafka;

    @Test
    void eachCauseIsNamedAndNothingIsLost(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                SecuredKafka secured = new SecuredKafka(directory);
                KafkaBroker follower = secured.broker.startSecondNode();
                PayaraMicro payara = ShopWar.payara(directory).start()) {
            kafka = secured;
            server = payara;
            shop = Shop.create(postgres, "shop");
            kafka.create(new NewTopic("orders", Map.of(0, List.of(1, 2))).configs(Map.of("min.insync.replicas", "2")));
            eventually().ignoreExceptions().until(() -> kafka.inSyncReplicas("orders") == 2);
            String authority = Files.readString(kafka.mounted.resolve("ca.crt"));
            mount("ca.crt", Files.readString(kafka.mounted.resolve("shop.crt")));
            mount("password", "with\"quoted-Secret-part");
            server.deploy(new ShopWar(
                            "shop",
                            shop.jdbcUrl(),
                            kafka.settings("SCRAM", "orders"),
                            List.of(Orders.class, Login.class))
                    .forPayara(directory));

            assertThat(Shop.change(application(), 5)).isEqualTo(204);
            awaitCause("IOException", "'sasl.jaas.config' is malformed");

            mount("password", "wrong-Secret-1");
            awaitCause("SslAuthenticationException", "root cause: ");

            mount("ca.crt", authority);
            awaitCause("SaslAuthenticationException", "invalid credentials");

            mount("password", SecuredKafka.PASSWORD);
            awaitCause("AuthorizationException", "uthoriz");

            kafka.allow(AclOperation.WRITE, ResourceType.TOPIC, "orders");
            awaitPublished(5);

            follower.stop();
            eventually().until(() -> kafka.inSyncReplicas("orders") == 1);
            assertThat(Shop.change(application(), 5)).isEqualTo(204);
            awaitCause("NotEnoughReplicasException", "fewer in-sync replicas");

            follower.start();
            awaitPublished(10);
            kafka.assertNoSecretIn(Shop.read(server.log()));
        }
    }

    /** Replaces a file atomically, as Kubernetes does. */
    private void mount(String file, String content) throws IOException {
        Files.move(
                Files.writeString(kafka.mounted.resolve("next"), content),
                kafka.mounted.resolve(file),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void awaitCause(String exception, String detail) throws SQLException {
        eventually().untilAsserted(() -> {
            assertThat(Shop.read(server.log()).lines().filter(line -> line.contains("OUTBOX-211")))
                    .anyMatch(line -> line.contains(exception) && line.contains(detail));
            String page = Shop.console(application());
            kafka.assertNoSecretIn(page);
            assertThat(page).containsPattern("on this node: unavailable \\(.*" + exception);
        });
        assertThat(shop.count("outbox_event")).isEqualTo(5);
    }

    private void awaitPublished(int events) throws SQLException {
        eventually().until(() -> shop.count("outbox_published") == events);
        assertThat(kafka.broker.records("orders"))
                .extracting(record ->
                        new String(record.headers().lastHeader("ce_id").value(), UTF_8))
                .containsExactlyInAnyOrderElementsOf(shop.column("SELECT id FROM outbox_published"));
    }

    private URI application() {
        return server.uri().resolve("shop/");
    }
}
