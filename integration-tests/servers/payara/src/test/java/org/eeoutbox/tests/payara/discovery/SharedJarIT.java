package org.eeoutbox.tests.payara.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.TestWar;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A service with a shared jar of events, settings that were pasted from a web page, and a mistyped variable. */
@NullMarked
class SharedJarIT {

    private static final String PASTED = "\u00A0\u00A0outbox.never-fired=" + SharedEvents.class.getName()
            + "\noutbox.messaging.strict\u200B=\u00A0true\n";

    @Test
    void deploysWithTheSettingsOfItsOwnClassOnly() throws Exception {
        Path folder = Lab.temporaryFiles();
        WebArchive service = war().classes(SharingService.class)
                .library(ShrinkWrap.create(JavaArchive.class, "events.jar").addClass(SharedEvents.class))
                .build()
                .addAsResource(new ByteArrayAsset(PASTED.getBytes(UTF_8)), "META-INF/microprofile-config.properties");
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                PayaraMicro server = PayaraMicro.builder()
                        .quickStart()
                        .library(Classpath.jar("org.postgresql.Driver"))
                        .jdbcResource(Schemas.tables(postgres, "shared"))
                        .environment("OUTBOX_INBOX_RETENSION", "30d")
                        .environment("OUTBOX_RELAY_MAX_HOLD", "10s")
                        .environment("OUTBOX_URL", "jdbc:postgresql:shop")
                        .environment("OUTBOX_RELAY_SERVICE_PORT", "8080")
                        // Payara gives the last context root to the first application.
                        .deploy(export(service, folder.resolve("service.war")), "/")
                        .deploy(export(war().classes(Routes.class).build(), folder.resolve("own.war")), "/")
                        .start()) {
            awaitLog(server, ") ready in ");
            // The server's folder is deleted with it.
            System.out.println(Files.readString(server.log()));

            try (InputStream refusals = server.uri().resolve("/fire").toURL().openStream()) {
                assertThat(new String(refusals.readAllBytes(), UTF_8))
                        .hasLineCount(2)
                        .contains("no channel 'parcels'", "no encryption is configured");
            }
            awaitLog(server, "Received Ordered[id=1]");
            String log = Files.readString(server.log());
            assertThat(log).contains("'nowhere', which has no connector");
            assertThat(log.lines().filter(line -> line.contains("OUTBOX-110")))
                    .isNotEmpty()
                    .allSatisfy(
                            line -> assertThat(line).contains("'OUTBOX_INBOX_RETENSION'", "'OUTBOX_INBOX_RETENTION'"));
        }
    }

    /** Payara has its own MicroProfile Config, which drops a key that begins with an unset reference, and shortens any other. */
    @Test
    void refusesMistakesAndRunsAServiceThatFollowsTheAdvice() throws Exception {
        Path folder = Lab.temporaryFiles();
        TestWar variables = war().classes(FallbackService.class)
                .config("outbox.table.schema", "${STAGE}")
                .config("mp.config.profile", "test")
                .config("mp.messaging.outgoing.dues.connector", "outbox-kafka")
                .config("%test.mp.messaging.outgoing.dues.topic", "${PREFIX}.dues")
                .config("mp.messaging.incoming.dues-loopback.group.id", "shop-${SUFFIX}");
        TestWar jar = withSharedJar(SharingService.class).classes(CardReader.class);
        TestWar sound = withSharedJar(FallbackService.class)
                .config("outbox.never-fired", SharedEvents.class.getName())
                .config("outbox.source", "/${SHOP}${OPTIONAL:}")
                .config("%prod.outbox.table.schema", "${INACTIVE}");
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                PayaraMicro server = PayaraMicro.builder()
                        .quickStart()
                        .library(Classpath.jar("org.postgresql.Driver"))
                        .jdbcResource(Schemas.tables(postgres, "shared"))
                        .environment("SHOP", "shop")
                        .deploy(export(sound.build(), folder.resolve("sound.war")), "/")
                        .deploy(export(variables.build(), folder.resolve("variables.war")), "/")
                        .deploy(export(jar.build(), folder.resolve("jar.war")), "/")
                        .start()) {
            awaitLog(server, ") ready in ");
            System.out.println(Files.readString(server.log()));
            awaitLog(server, "Received Declined[id=1, notice=2]");

            assertThat(Files.readString(server.log()))
                    .contains(
                            "CDI definition failure",
                            "refers to ${STAGE}",
                            "refers to ${PREFIX}",
                            "refers to ${SUFFIX}")
                    .contains("CDI deployment failure:The outbox has found 2 problems:")
                    .containsPattern("\n\\d\\. Firing .*Charged .* no encryption is configured")
                    .containsPattern("\n\\d\\. Firing .*Shipped .* The channel 'parcels' has no connector")
                    .contains("Call a @Transactional method of another bean")
                    .doesNotContain("OUTBOX-343");
        }
    }

    private static TestWar withSharedJar(Class<?> service) {
        return war().classes(service)
                .library(ShrinkWrap.create(JavaArchive.class, "events.jar").addClass(SharedEvents.class));
    }

    private static TestWar war() {
        return new TestWar().outbox().unit("jdbc/shared");
    }

    private static Path export(WebArchive archive, Path file) {
        archive.as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }

    private static void awaitLog(PayaraMicro server, String text) {
        await().atMost(Duration.ofMinutes(5))
                .until(() -> Files.readString(server.log()).contains(text));
    }
}
