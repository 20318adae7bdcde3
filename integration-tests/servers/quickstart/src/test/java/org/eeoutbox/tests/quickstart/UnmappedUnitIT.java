package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two WARs share a jar whose persistence.xml has no {@code mapping-file} line, and only one of them has the outbox. */
@NullMarked
@SuppressWarnings("NullAway.Init")
class UnmappedUnitIT {
    private static final String REFUSAL = "No persistence unit of the application includes the outbox";

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="sales">
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="%s"/>
                </properties>
              </persistence-unit>
            </persistence>
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_MICRO", "WILDFLY", "LIBERTY"})
    void theOnlyUnitOfAWarNeedsNoMappingFile(Server kind) throws Exception {
        Path shared = entityJar("create");
        try (AppServer server = kind.startEmpty(directory)) {
            server.deploy(withOutbox("shop", shared));
            server.deploy(withoutOutbox("office", shared).path());

            assertEventsCommitWithTheData(server.uri());
            assertThat(server.logText()).doesNotContain("OUTBOX-140", "OUTBOX-346");

            assertRefused(server, withOutbox("dropping", entityJar("drop-and-create")), "'sales' drops its tables");
            // Payara Micro's autodeployment does not recognize the EAR.
            if (kind != Server.PAYARA_MICRO) {
                assertRefused(server, ear(withOutbox("module", shared)), "In an EAR");
            }
            if (kind == Server.LIBERTY) {
                assertThat(server.tryDeploy(looseApplication(withOutbox("dev", shared))))
                        .isTrue();
            }
        }
    }

    private static void assertEventsCommitWithTheData(URI server) throws Exception {
        ShopClient shop = new ShopClient(server.resolve("shop/api/"));
        ShopClient office = new ShopClient(server.resolve("office/api/"));
        List<String> many = IntStream.range(0, 30).mapToObj(i -> "sale" + i).toList();
        List<String> rows = new ArrayList<>(List.of("single", "billed single"));
        many.forEach(id -> rows.addAll(List.of(id, "billed " + id)));

        shop.post("sales/undone", "text/plain", "undone");
        shop.post("sales", "text/plain", "single");
        shop.post("sales", "text/plain", String.join(",", many));

        await().atMost(ShopClient.TIMEOUT).until(() -> shop.get("sales/pending").equals("0"));
        assertThat(office.get("report").split(",", -1)).containsExactlyInAnyOrderElementsOf(rows);
        assertThat(shop.get("sales/batched")).isEqualTo("true");
    }

    private static void assertRefused(AppServer server, Path archive, String reason) throws IOException {
        int from = server.logText().length();
        assertThat(server.tryDeploy(archive)).as("%s is deployed", archive).isFalse();
        assertThat(server.logText().substring(from)).contains(REFUSAL, reason);
    }

    /** Returns the jar's content as a directory. */
    private Path entityJar(String generation) throws IOException {
        Path root = directory.resolve("entities-" + generation);
        String entity = Sale.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(root.resolve(entity).getParent());
        try (InputStream in = Sale.class.getResourceAsStream("/" + entity)) {
            Files.copy(in, root.resolve(entity));
        }
        Files.writeString(
                Files.createDirectories(root.resolve("META-INF")).resolve("persistence.xml"),
                UNIT.formatted(generation));
        return root;
    }

    private War withoutOutbox(String name, Path entities) throws IOException {
        return War.create(directory.resolve(name + ".war"))
                .withLibrary(entities)
                .withClass(ParcelApi.class)
                .withClass(SalesReport.class);
    }

    private Path withOutbox(String name, Path entities) throws IOException {
        return withoutOutbox(name, entities)
                .withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true)
                .withClass(Selling.class)
                .withResource(GettingStarted.CONFIG, """
                        outbox.schema=create
                        outbox.consumer.sales.batch-size=50
                        """)
                .path();
    }

    /** Describes a WAR as {@code mvn liberty:dev} does, with its libraries in a Maven repository. */
    private Path looseApplication(Path war) throws IOException {
        Path repository = Files.createDirectories(directory.resolve("repository/org/eeoutbox"));
        StringBuilder xml = new StringBuilder("<archive>");
        try (FileSystem content = FileSystems.newFileSystem(war);
                Stream<Path> entries = Files.walk(content.getPath("/"))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                Path copy =
                        Files.copy(entry, repository.resolve(entry.getFileName().toString()));
                xml.append("<file sourceOnDisk='%s' targetInArchive='%s'/>".formatted(copy, entry));
            }
        }
        return Files.writeString(directory.resolve(war.getFileName() + ".xml"), xml.append("</archive>"));
    }

    private Path ear(Path war) throws IOException {
        Path ear = directory.resolve("suite.ear");
        try (FileSystem content = FileSystems.newFileSystem(ear, Map.of("create", "true"))) {
            Files.copy(war, content.getPath(war.getFileName().toString()));
        }
        return ear;
    }
}
