package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import shop.Billing;
import shop.Invoice;
import shop.OrderPlaced;
import shop.Orders;
import shop.Shop;

/**
 * Kafka's zstd compression in a WAR on JDK 25. zstd-jni is a multi-release jar: from JDK 22 on, it calls its native library through
 * the foreign function API instead of JNI, provided that the server's class loader selects the versioned classes.
 */
@NullMarked
class ZstdIT {
    private static final String KAFKA_CONNECTOR =
            "(outbox-kafka|outbox-connector-support|slf4j-api|kafka-clients|zstd-jni).*";
    private static final String WITHOUT_SMALLRYE =
            "(outbox-(?!smallrye|starter)|uuid-creator|slf4j-api|kafka-clients|zstd-jni).*";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private KafkaBroker broker;

    @BeforeEach
    void start() throws IOException {
        broker = KafkaBroker.builder().fast().start();
    }

    @AfterEach
    void stop() {
        if (broker != null) {
            broker.close();
        }
    }

    @Test
    void onPayaraMicro() throws Exception {
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .jvmArgument(logLoadedClasses())
                .directory(directory.resolve("server"))
                .deploy(war(".*").path(), "/shop")
                .start()) {
            ShopClient.of(server);
            assertDeliversCompressed(server);
        }
    }

    /** Without Reactive Messaging, which would bring WildFly's own client and zstd-jni. */
    @Test
    void onWildFly() throws Exception {
        War war = war(KAFKA_CONNECTOR).withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true);
        String settings = "JAVA_OPTS=\"$JAVA_OPTS " + logLoadedClasses() + "\"\\n";
        try (AppServer server = WildFly.in(directory)
                .runShell("printf '" + settings + "' >> bin/standalone.conf")
                .deploy(war.path())
                .start()) {
            assertDeliversCompressed(server);
        }
    }

    @Test
    void onOpenLiberty() throws Exception {
        String settings = "JDK_JAVA_OPTIONS=" + logLoadedClasses() + "\n";
        try (AppServer server = Server.liberty(directory, xml -> xml)
                .file("server.env", Files.writeString(directory.resolve("server.env"), settings))
                .deploy(war(WITHOUT_SMALLRYE).path())
                .reactiveMessaging()
                .start()) {
            assertDeliversCompressed(server);
        }
    }

    private void assertDeliversCompressed(AppServer server) throws Exception {
        ShopClient shop = new ShopClient(server.uri().resolve("shop/api/"));
        shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");
        await().atMost(ShopClient.TIMEOUT)
                .until(() -> shop.get("orders/invoices").contains("19.99"));

        // The test's own JVM decompresses the record through JNI.
        assertThat(broker.records("orders")).hasSize(1);
        List<String> zstdClasses = Files.readAllLines(loadedClasses()).stream()
                .filter(line -> line.startsWith("com.github.luben.zstd."))
                .map(line -> line.replaceAll("^com.github.luben.zstd.| .*", ""))
                .toList();
        assertThat(zstdClasses)
                .contains("ZstdOutputStreamNoFinalizer", "ZstdInputStreamNoFinalizer")
                .as("a class that exists only for JDK 22 and later")
                .contains("ZstdBinding");
    }

    private Path loadedClasses() {
        return directory.resolve("classes.log");
    }

    private String logLoadedClasses() {
        return "-Xlog:class+load:file=" + loadedClasses() + ":none:filecount=0";
    }

    private War war(String libraries) throws IOException {
        War war = War.create(directory.resolve("shop.war"));
        for (Class<?> type : List.of(Billing.class, Invoice.class, OrderPlaced.class, Orders.class, Shop.class)) {
            war.withClass(type);
        }
        return war.withLibrariesOf(GettingStarted.WAR, jar -> jar.matches(libraries))
                .withResource(
                        "META-INF/persistence.xml",
                        GettingStarted.files().get("src/main/resources/META-INF/persistence.xml"))
                .withResource("META-INF/microprofile-config.properties", """
                        outbox.schema=create
                        mp.messaging.connector.outbox-kafka.bootstrap.servers=%s
                        mp.messaging.outgoing.orders.connector=outbox-kafka
                        mp.messaging.outgoing.orders.compression.type=zstd
                        mp.messaging.incoming.orders-loopback.connector=outbox-kafka
                        mp.messaging.incoming.orders-loopback.group.id=billing.orders
                        """.formatted(broker.bootstrapServers()));
    }
}
