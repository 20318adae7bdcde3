package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.releases.MixedCluster.Node.NEW;
import static org.eeoutbox.tests.releases.MixedCluster.Node.OLD;
import static org.eeoutbox.tests.releases.MixedCluster.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.tests.releases.MixedCluster.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Upgrades from the last release and rolls back while the WARs differ in their consumers or events. They share one source and one
 * local channel. A refused start fails its deployment, and so the test.
 */
abstract class ApplicationReleases {
    private static final String WEB = "web";
    private static final String WORKER = "worker";
    private static final String ADA = "ada";

    /** The last number of each account. */
    private final Map<String, Integer> sent = new HashMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private MixedCluster cluster;

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL"})
    void aWebAndAWorkerWithOneSourceUpgradeRestartAddAConsumerAndRollBack(DatabaseProduct product) throws Exception {
        start(product);
        deploy(WEB, OLD, Orders.class, Mailer.class);
        deploy(WORKER, OLD, Orders.class, Shipping.class);
        awaitRows("SELECT consumer FROM outbox_subscription WHERE kept_since IS NOT NULL", 2);
        assertBothGetEverything();

        replace(WEB, NEW, Orders.class, Mailer.class);
        replace(WORKER, NEW, Orders.class, Shipping.class);

        // Restarts.
        replace(WEB, NEW, Orders.class, Mailer.class);
        replace(WORKER, NEW, Orders.class, Shipping.class);

        stopAndSend(WEB);
        int firstAudited = sent.get(ADA) + 1;
        deploy(WEB, NEW, Orders.class, Mailer.class, Audit.class);
        assertBothGetEverything();

        replace(WORKER, OLD, Orders.class, Shipping.class);
        int lastAudited = sent.get(ADA);
        awaitEffects("audit", ADA, firstAudited, lastAudited);
        replace(WEB, OLD, Orders.class, Mailer.class);
        awaitEffects("audit", ADA, firstAudited, lastAudited);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL"})
    void theEventsOfAnAddedTypeOutlastARollback(DatabaseProduct product) throws Exception {
        start(product);
        deploy("old", OLD, Orders.class, Mailer.class);
        fire("old", "orders", ADA);
        deploy("new", NEW, Orders.class, Mailer.class, Returns.class);
        for (int i = 0; i < 5; i++) {
            fire("new", "returns", ADA);
            fire("old", "orders", ADA);
        }
        awaitAll("mailer", ADA);

        // The rollback finds one return that has failed and is parked, and one that no relay has picked up.
        cluster.execute("INSERT INTO failure VALUES ('new', 'parked', 1)");
        fire("new", "returns", "parked");
        awaitRows("SELECT id FROM outbox_event WHERE channel = 'orders@mailer'", 1);
        DataSource source = cluster.dataSource();
        OutboxOperations operations = new OperationsDatabase(
                        source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .as("operator");
        operations.pause("orders", Intent.because("rollback"));
        fire("new", "returns", "unpublished");
        cluster.undeploy("new");
        cluster.execute("DELETE FROM failure");
        operations.resume("orders", Intent.because("rollback"));

        deploy("new", OLD, Orders.class, Mailer.class);
        for (String account : List.of("parked", "unpublished", ADA)) {
            fire("old", "orders", account);
            fire("new", "orders", account);
        }
        awaitAll("mailer", ADA);
        assertThat(cluster.column("SELECT account FROM effect")).containsOnly(ADA);

        cluster.undeploy("new");
        deploy("new", NEW, Orders.class, Mailer.class, Returns.class);
        awaitRows("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting", 0);
        sent.keySet().forEach(account -> awaitAll("mailer", account));
    }

    private void start(DatabaseProduct product) throws Exception {
        cluster = new MixedCluster(directory);
        cluster.startWithoutKafka(MixedCluster.startDatabase(product));
    }

    private void deploy(String name, Node jars, Class<?>... classes) throws IOException {
        cluster.deploy(name, jars, "create", "outbox.source=/shop\n", List.of(classes));
    }

    private void replace(String name, Node jars, Class<?>... classes) throws Exception {
        stopAndSend(name);
        deploy(name, jars, classes);
        assertBothGetEverything();
    }

    /** The other application processes events while this one is down. */
    private void stopAndSend(String name) throws Exception {
        cluster.undeploy(name);
        boolean web = name.equals(WEB);
        for (int i = 0; i < 3; i++) {
            fire(web ? WORKER : WEB, "orders", ADA);
        }
        awaitAll(web ? "shipping" : "mailer", ADA);
    }

    private void assertBothGetEverything() throws Exception {
        fire(WEB, "orders", ADA);
        fire(WORKER, "orders", ADA);
        awaitAll("mailer", ADA);
        awaitAll("shipping", ADA);
    }

    private void fire(String name, String resource, String account) throws Exception {
        cluster.post(name, resource + "/" + account + "/" + sent.merge(account, 1, Integer::sum));
    }

    private void awaitAll(String consumer, String account) {
        awaitEffects(consumer, account, 1, sent.get(account));
    }

    private void awaitEffects(String consumer, String account, int first, int last) {
        String effects = "SELECT number FROM effect WHERE consumer = '%s' AND account = '%s' ORDER BY id"
                .formatted(consumer, account);
        List<String> expected =
                IntStream.rangeClosed(first, last).mapToObj(Integer::toString).toList();
        eventually()
                .untilAsserted(() -> assertThat(cluster.column(effects))
                        .as("%s for %s", consumer, account)
                        .isEqualTo(expected));
    }

    private void awaitRows(String query, int count) {
        eventually().untilAsserted(() -> assertThat(cluster.column(query)).hasSize(count));
    }
}
