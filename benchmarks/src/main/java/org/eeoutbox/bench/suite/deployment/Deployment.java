package org.eeoutbox.bench.suite.deployment;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.harness.Memory;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.War;

/** What a server needs for the quickstart with the outbox and without. All three start CDI, JPA, REST and an EJB. */
public final class Deployment {

    public static final String WITHOUT = "without the outbox";
    public static final String LOCAL = "with `outbox-starter-local`";
    public static final String KAFKA = "with `outbox-kafka` too";
    public static final String SECONDS = "deployed within, s";

    private static final String QUICKSTART = "integration-tests/servers/quickstart-local/target";
    private static final String KAFKA_JARS =
            "(outbox-kafka|outbox-connector-support|kafka-clients|zstd-jni|lz4-java|snappy-java|slf4j)-.*";
    private static final Duration BOOT = Duration.ofMinutes(5);

    private final Lab lab;

    public Deployment(Lab lab) {
        this.lab = lab;
    }

    /** Starts a server for each figure. */
    public void measure(Table table, int rounds) throws Exception {
        Path quickstart = lab.site().peers().resolveSibling(QUICKSTART);
        Path plain = withoutMappingFile(Files.copy(
                quickstart.resolve("shop-plain.war"),
                lab.site().directory().resolve("shop-plain.war"),
                StandardCopyOption.REPLACE_EXISTING));
        Rounds.alternate(rounds, List.of(WITHOUT, LOCAL, KAFKA), (row, _) -> {
            String name = lab.unusedName("deployment");
            switch (row) {
                case WITHOUT -> deploy(table, row, plain, name);
                case LOCAL -> deploy(table, row, quickstart.resolve("shop.war"), name);
                default -> deploy(table, row, onKafka(withKafka(lab, lab.site().war()), lab, name), name);
            }
        });
        table.addRatios(WITHOUT, SECONDS);
    }

    /** A copy of the local quickstart with outbox-kafka and its libraries, which it takes from another archive. */
    public static War withKafka(Lab lab, Path libraries) throws IOException {
        Path war = lab.site().peers().resolveSibling(QUICKSTART).resolve("shop.war");
        return War.copy(war, Files.createTempDirectory(lab.site().directory(), "quickstart"))
                .withLibrariesOf(libraries, jar -> jar.matches(KAFKA_JARS));
    }

    /** Creates a topic, and lets a quickstart publish to it and consume from it. */
    public static Path onKafka(War war, Lab lab, String topic) throws IOException {
        lab.kafka().createTopic(topic, 1);
        war.withResource("META-INF/microprofile-config.properties", """
                outbox.schema=create
                mp.messaging.outgoing.orders.connector=outbox-kafka
                mp.messaging.outgoing.orders.bootstrap.servers=%s
                mp.messaging.outgoing.orders.topic=%s
                mp.messaging.incoming.orders-loopback.group.id=%2$s
                """.formatted(lab.bootstrapServers(), topic));
        return war.path();
    }

    /** On the server's default data source, as getting started runs it. */
    private void deploy(Table table, String row, Path war, String name) throws Exception {
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .directory(lab.site().directory().resolve(name))
                .jvmArgument("-Xmx1g")
                .deploy(war, "/shop");
        lab.site().jvm().forEach(builder::jvmArgument);
        try (PayaraMicro server = builder.start()) {
            server.awaitReady(server.uri().resolve("shop/api/orders/invoices"), BOOT);
            table.add(row, SECONDS, PayaraOutbox.deploySeconds(server));
            Memory.measure(table, row, server.pid());
        }
    }

    private static Path withoutMappingFile(Path war) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(war)) {
            Path unit = content.getPath("WEB-INF/classes/META-INF/persistence.xml");
            Files.writeString(unit, Files.readString(unit).replaceAll("<mapping-file>.*</mapping-file>", ""));
        }
        return war;
    }
}
