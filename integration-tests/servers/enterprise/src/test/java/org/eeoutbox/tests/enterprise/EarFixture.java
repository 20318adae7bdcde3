package org.eeoutbox.tests.enterprise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One server and one database for all tests of a class, and one deployment at a time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class EarFixture {
    interface Launcher {
        EarServer start(Path directory, Postgres database) throws IOException;
    }

    private final HttpClient http = Http.client();
    private final Launcher launcher;

    @AutoClose
    EarServer server;

    @AutoClose
    private Postgres database;

    private Path directory;
    private Path deployed;
    private int refusals;

    EarFixture(Launcher launcher) {
        this.launcher = launcher;
    }

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        this.directory = directory;
        database = Postgres.builder().fsync(false).start();
        server = launcher.start(directory, database);
    }

    @AfterEach
    void undeploy() throws IOException {
        if (deployed != null) {
            Path file = deployed;
            deployed = null;
            server.process().undeploy(file);
        }
    }

    void deploy(String name, Archive archive) throws IOException {
        assertThat(tryDeploy(name, archive))
                .as("deployed; see %s", server.process().log())
                .isTrue();
    }

    /** Each gets a name of its own, since a server may keep parts of a failed deployment. */
    void assertRefused(String extension, Archive archive, String... messages) throws IOException {
        int from = server.process().logText().length();
        assertThat(tryDeploy("refused" + ++refusals + extension, archive))
                .as("deployed; see %s", server.process().log())
                .isFalse();
        for (String message : messages) {
            server.process().awaitLog(from, message);
        }
        undeploy();
    }

    private boolean tryDeploy(String name, Archive archive) throws IOException {
        deployed = Files.write(directory.resolve(name), archive.bytes());
        return server.process().tryDeploy(deployed);
    }

    int post(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(server.process().uri().resolve(path))
                        .POST(HttpRequest.BodyPublishers.noBody()))
                .statusCode();
    }

    String get(URI uri) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri)).body();
    }

    String getAsOperator(String path) throws IOException, InterruptedException {
        byte[] login = (EarServer.USER + ":" + EarServer.PASSWORD).getBytes(StandardCharsets.UTF_8);
        return send(HttpRequest.newBuilder(server.process().uri().resolve(path))
                        .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login)))
                .body();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.timeout(EarServer.TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the first column of the result, if the statement has one. */
    List<String> sql(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = database.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
        }
        return values;
    }

    void awaitRows(String query, int count) {
        await().atMost(EarServer.TIMEOUT)
                .untilAsserted(() -> assertThat(sql(query)).as(query).hasSize(count));
    }
}
