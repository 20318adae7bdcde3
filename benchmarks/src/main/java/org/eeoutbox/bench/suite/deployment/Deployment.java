package org.eeoutbox.bench.suite.deployment;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.harness.Memory;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;

/** What a server needs for an application with the outbox and for the same without: with Kafka, and with local delivery. */
public final class Deployment {

    public static final String WITH = "with the outbox";
    public static final String WITHOUT = "without";
    public static final String LOCAL = "quickstart, outbox-starter-local";
    public static final String LOCAL_WITHOUT = "quickstart without the outbox";
    public static final String SECONDS = "deployed within, s";

    private static final String QUICKSTART = "integration-tests/servers/quickstart-local/target";
    private static final Duration BOOT = Duration.ofMinutes(5);

    private final Lab lab;

    public Deployment(Lab lab) {
        this.lab = lab;
    }

    /** Starts a server for each figure. */
    public void measure(Table table, int rounds) throws Exception {
        Path war = lab.site().war();
        Path plain = without(war, lab.site().directory());
        Path quickstart = lab.site().peers().resolveSibling(QUICKSTART);
        Path plainQuickstart = withoutMappingFile(Files.copy(
                quickstart.resolve("shop-plain.war"),
                lab.site().directory().resolve("shop-plain.war"),
                StandardCopyOption.REPLACE_EXISTING));
        Rounds.alternate(rounds, List.of(WITH, WITHOUT, LOCAL, LOCAL_WITHOUT), (row, round) -> {
            switch (row) {
                case WITH -> measure(table, row, war, "with" + round);
                case WITHOUT -> measure(table, row, plain, "without" + round);
                case LOCAL -> measureQuickstart(table, row, quickstart.resolve("shop.war"), "local" + round);
                default -> measureQuickstart(table, row, plainQuickstart, "local-without" + round);
            }
        });
    }

    /** On the server's default data source, as getting started runs it. */
    private void measureQuickstart(Table table, String row, Path war, String name) throws Exception {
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

    private void measure(Table table, String row, Path war, String name) throws Exception {
        try (PayaraOutbox server = lab.server(name, war)) {
            server.awaitReady();
            table.add(row, SECONDS, server.deploySeconds());
            Memory.measure(table, row, server.pid());
        }
    }

    /** The same application, which neither stores events nor sends them: no library, no channel, two entities. */
    private static Path without(Path war, Path directory) throws IOException {
        Path copy = Files.copy(war, directory.resolve("without.war"), StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem content = FileSystems.newFileSystem(copy)) {
            Path classes = content.getPath("WEB-INF/classes");
            delete(content.getPath("WEB-INF/lib"), ".*");
            delete(classes.resolve("org/eeoutbox/bench/app"), "(?!PlainRow|Account).*");
            Files.delete(classes.resolve("META-INF/microprofile-config.properties"));
        }
        return withoutMappingFile(copy);
    }

    private static Path withoutMappingFile(Path war) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(war)) {
            Path unit = content.getPath("WEB-INF/classes/META-INF/persistence.xml");
            Files.writeString(unit, Files.readString(unit).replaceAll("<mapping-file>.*</mapping-file>", ""));
        }
        return war;
    }

    private static void delete(Path folder, String names) throws IOException {
        List<Path> found;
        try (Stream<Path> files = Files.list(folder)) {
            found = files.filter(file -> file.getFileName().toString().matches(names))
                    .toList();
        }
        for (Path file : found) {
            Files.delete(file);
        }
    }
}
