package org.eeoutbox.tests.shapes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.lab.Command;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.eeoutbox.tests.consumer.Publishing;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Compiles a consumer for each {@link Shape}, deploys them together, and delivers one event to them twice. */
@NullMarked
@ArquillianTest
class ShapesIT {

    private static final String WITHOUT_INBOX = "without the inbox";

    private final String id = UUID.randomUUID().toString();

    @Inject
    Publishing publishing;

    /** Has the event delivered again to all consumers, by failing once. It has no transaction, so both effects stay. */
    @ApplicationScoped
    public static class WithoutInbox {
        private final AtomicBoolean failed = new AtomicBoolean();

        @Incoming("shapes")
        public void on(Note event) {
            ShapeEffects.add(WITHOUT_INBOX, event);
            if (!failed.getAndSet(true)) {
                throw new IllegalStateException("The first call fails.");
            }
        }
    }

    @Deployment
    static WebArchive war() throws IOException {
        boolean defaults = Server.current().interceptsDefaultMethodsOfEjbs();
        boolean bridges = Server.current().interceptsBridgeMethodsOfEjbs();
        List<Shape> shapes = Shape.table().stream()
                .filter(shape -> !shape.isRefused(defaults, bridges))
                .toList();
        WebArchive war = new TestWar()
                .libraries("(?!.*kafka).*")
                .classes(Shape.class, Note.class, Handler.class, ShapeEffects.class, Publishing.class)
                .unit(Server.current().dataSource())
                .config(
                        "shapes",
                        String.join(",", shapes.stream().map(Shape::name).toList()))
                .config("outbox.schema", "create")
                // With parking, only the consumer that has failed would get the event again.
                .config("outbox.consumer.shapes.on-failure", "retry")
                .config("outbox.attempts.max", "2")
                .config("outbox.attempts.min-delay", "10ms")
                .build();
        try (Stream<Path> files = Files.list(compile(shapes))) {
            files.filter(file -> file.toString().endsWith(".class"))
                    .forEach(file -> war.addAsResource(file.toFile(), "shapes/" + file.getFileName()));
        }
        return war;
    }

    private static Path compile(List<Shape> shapes) throws IOException {
        Path folder = Files.createTempDirectory(Lab.temporaryFiles(), "shapes");
        String javac = Path.of(System.getProperty("java.home"), "bin", "javac").toString();
        List<String> command =
                new ArrayList<>(List.of(javac, "-proc:none", "-cp", System.getProperty("java.class.path")));
        for (Shape shape : shapes) {
            for (Map.Entry<String, String> source : shape.sources().entrySet()) {
                command.add(Files.writeString(folder.resolve(source.getKey() + ".java"), source.getValue())
                        .toString());
            }
        }
        Command.run(folder, command);
        return folder;
    }

    @Test
    void anEventThatComesTwiceTakesEffectOnceInEveryShape() throws Exception {
        try (Connection connection = ShapeEffects.connect();
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE IF NOT EXISTS shape_effect (id varchar(40), shape varchar(100))");
        }

        publishing.publish(new Note(id));
        List<String> ending =
                await().pollInSameThread().atMost(Duration.ofMinutes(4)).until(this::ending, rows -> !rows.isEmpty());

        List<String> effects = column("SELECT shape FROM shape_effect WHERE id = '" + id + "'");
        List<String> keys = column("SELECT consumer FROM outbox_inbox");
        List<String> shapes = ConfigProvider.getConfig().getValues("shapes", String.class);
        assertThat(shapes).hasSizeGreaterThan(300);
        assertThat(shapes.stream()
                        .filter(name -> Collections.frequency(effects, name) != 1 || !keys.contains(name))
                        .map(name -> name + " has " + Collections.frequency(effects, name))
                        .toList())
                .as("shapes without exactly one effect and an inbox key")
                .isEmpty();
        assertThat(effects).filteredOn(WITHOUT_INBOX::equals).hasSize(2);
        assertThat(ending).containsExactly("published");
    }

    private List<String> ending() throws SQLException, NamingException {
        return column("SELECT 'published' FROM outbox_published WHERE aggregateid = '" + id + "'"
                + " UNION ALL SELECT error_kind FROM outbox_quarantine WHERE aggregateid = '" + id + "'");
    }

    private static List<String> column(String query) throws SQLException, NamingException {
        List<String> values = new ArrayList<>();
        try (Connection connection = ShapeEffects.connect();
                Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
