package org.eeoutbox.tests.enterprise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What asadmin and the log of Payara Server report for common mistakes in examples/enterprise. */
@NullMarked
@Tag("payara")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class EarMistakesIT {
    private static final Path SERVERS_PAGE = Path.of("../../../docs/topics/servers.md");

    @AutoClose
    private AppServer server;

    @AutoClose
    private Postgres database;

    private GlassFishDomain domain;
    private Enterprise example;
    private Path directory;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        this.directory = directory;
        example = Enterprise.build(directory);
        database = Postgres.builder().fsync(false).start();
        domain = GlassFishDomain.payaraServer(Files.createDirectory(directory.resolve("server")))
                .library(database.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/shop", database))
                .asadmin("create-jms-resource --restype=jakarta.jms.Queue --property=Name=orders jms/orders");
        server = domain.start();
    }

    /** Without the line, the annotation processor generates nothing. */
    @Test
    void aMissingMappingFileIsReportedOnce() throws IOException {
        Archive ear = Enterprise.withoutGeneratedClasses(example.local(""))
                .module(Enterprise.CORE, Enterprise::removeMappingFile);

        assertThat(refusal("unmapped.ear", ear))
                .contains("<mapping-file>META-INF/outbox-orm.xml</mapping-file>", "rebuild")
                .doesNotContain("problems:", "annotation processor", "nothing publishes", "other starters");
    }

    @Test
    void aBuildWithoutTheProcessorIsReportedOnce() throws IOException {
        assertThat(refusal("unprocessed.ear", Enterprise.withoutGeneratedClasses(example.local(""))))
                .contains("No EJB jar hosts the outbox", "-proc:full")
                .doesNotContain("problems:", "No persistence unit", "nothing publishes");
    }

    @Test
    void aMissingConnectorDoesNotAskForAnotherStarter() throws IOException {
        Archive ear = example.local("""
                outbox.channels=audit,mail
                mp.messaging.outgoing.audit.connector=outbox-jms
                mp.messaging.outgoing.mail.connector=smallrye-kafka
                """);

        assertThat(refusal("unconnected.ear", ear))
                .doesNotContain("outbox-starter-local", "outbox-starter-payara")
                .contains("org.eeoutbox:outbox-jms", "Keep outbox-starter-ear", "use outbox-kafka");
    }

    @Test
    void theManualSaysWhereToFindMissingTables() throws IOException {
        Archive ear = example.local("outbox.table.prefix=absent_")
                .module(
                        Enterprise.CORE,
                        core -> core.text(Enterprise.CONFIG, text -> text.replace("outbox.schema=create", ""))
                                .text(Enterprise.UNIT, text -> text.replaceAll("<property .*", "")));

        String output = "Initialization failed for Singleton OutboxRelay";
        String file = "glassfish/domains/domain1/logs/server.log";

        assertThat(refusal("tableless.ear", ear)).contains(output);

        assertThat(Files.readString(SERVERS_PAGE)).contains(output, file, "`OutboxConfigurationException`");
        Path log = server.log().resolveSibling(file);
        await().atMost(EarServer.TIMEOUT)
                .untilAsserted(() -> assertThat(Files.readString(log, StandardCharsets.ISO_8859_1))
                        .containsPattern("OutboxConfigurationException: The database lacks .*absent_event"));
    }

    @Test
    void aMisspeltKeyIsRefused() throws IOException {
        assertThat(refusal("typo.ear", example.local("outbox.shema=create")))
                .contains("'outbox.shema' is unknown", "Write 'outbox.schema'");
    }

    @Test
    void misspeltJndiNamesAreLoggedAtTheStart() throws IOException {
        int from = server.logText().length();
        Archive ear = example.withJms("""
                outbox.channels=audit,mail,defined,routed,plain
                mp.messaging.outgoing.orders.connector=outbox-jms
                mp.messaging.outgoing.orders.destination=jms/orders
                mp.messaging.incoming.orders-loopback.connector=outbox-jms
                mp.messaging.incoming.orders-loopback.destination=jms/odrers
                mp.messaging.outgoing.audit.connector=outbox-jms
                mp.messaging.outgoing.audit.destination=jms/adit
                mp.messaging.outgoing.mail.connector=outbox-jms
                mp.messaging.outgoing.mail.destination=jms/orders
                mp.messaging.outgoing.mail.connection-factory=jms/fatcory
                mp.messaging.outgoing.defined.connector=outbox-jms
                mp.messaging.outgoing.defined.destination=java:app/jms/defined
                mp.messaging.outgoing.routed.connector=outbox-jms
                mp.messaging.outgoing.routed.destination=jms/{aggregateType}
                mp.messaging.outgoing.plain.connector=outbox-jms
                mp.messaging.outgoing.unlisted.connector=outbox-jms
                """);
        ear.module(Enterprise.CORE, core -> core.withClass("", DefinedQueue.class));

        domain.run("deploy", write("misspelt.ear", ear));
        try {
            server.awaitLog(from, "OUTBOX-250 .*'outbox.channels=audit,mail,defined,routed,plain,unlisted'");
            server.awaitLog(from, "OUTBOX-502 Channel 'orders-loopback' .*'jms/odrers'");
            server.awaitLog(from, "OUTBOX-504 Channel 'audit' .*'jms/adit'");
            server.awaitLog(from, "OUTBOX-504 Channel 'mail' .*'jms/fatcory'");
            assertThat(server.logText().substring(from).lines())
                    .filteredOn(line -> line.contains("OUTBOX-504"))
                    .hasSize(2);
        } finally {
            domain.run("undeploy", "misspelt");
        }
    }

    /** Returns the output of asadmin. */
    private String refusal(String name, Archive ear) throws IOException {
        String file = write(name, ear);
        IOException refused = catchIOException(() -> domain.run("deploy", file));
        assertThat(refused).as("the deployment's failure").isNotNull();
        return String.valueOf(refused.getMessage());
    }

    private String write(String name, Archive ear) throws IOException {
        return Files.write(directory.resolve(name), ear.bytes()).toString();
    }
}
