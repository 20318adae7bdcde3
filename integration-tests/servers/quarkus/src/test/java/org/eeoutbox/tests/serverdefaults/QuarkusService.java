package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The example with the extensions that teams commonly add and the classes in src/test/service, packaged, on a PostgreSQL of its own. */
@NullMarked
final class QuarkusService implements AutoCloseable {

    static final String OPERATOR = "admin:secret";
    static final String VIEWER = "vera:secret";
    static final String CUSTOMER = "carl:secret";

    private static @Nullable QuarkusProject built;

    final QuarkusProject project;
    final Database database;

    QuarkusService() throws IOException, SQLException {
        project = built();
        database = new Database(Postgres.builder().fsync(false).start(), "service");
    }

    static QuarkusProject sources() throws IOException {
        return QuarkusProject.copyOf(QuarkusProject.EXAMPLE)
                .with(Path.of("src/test/service"))
                .add("outbox-kafka", "outbox-rabbitmq")
                .add(
                        "quarkus-config-yaml",
                        "quarkus-kafka-client",
                        "quarkus-micrometer-registry-prometheus",
                        "quarkus-opentelemetry");
    }

    private static synchronized QuarkusProject built() throws IOException {
        if (built == null) {
            QuarkusProject project = sources();
            assertThat(project.maven("package", "-Dmaven.test.skip")).doesNotContainPattern("WARN.*(?i:outbox)");
            built = project;
        }
        return built;
    }

    QuarkusProcess start(String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "quarkus.datasource.jdbc.url=" + database.url(),
                "quarkus.datasource.username=" + database.server.user(),
                "quarkus.datasource.password=" + database.server.password(),
                "quarkus.hibernate-orm.schema-management.strategy=update",
                "outbox.schema=create",
                "console.password=secret",
                "quarkus.security.users.embedded.plain-text=true",
                "quarkus.security.users.embedded.users.vera=secret",
                "quarkus.security.users.embedded.roles.vera=outbox-viewer",
                "quarkus.security.users.embedded.users.carl=secret",
                "quarkus.security.users.embedded.roles.carl=customer"));
        settings.addAll(List.of(more));
        return QuarkusProcess.start(project, settings);
    }

    /** Waits for an aggregate's only effect, and returns the trace of its consumer's call. */
    String awaitEffect(String aggregate) {
        return eventually()
                .until(
                        () -> database.rows("SELECT trace FROM effect WHERE aggregate = '" + aggregate + "'"),
                        rows -> rows.size() == 1)
                .get(0);
    }

    @Override
    public void close() {
        database.server.close();
    }
}
