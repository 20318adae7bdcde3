package org.eeoutbox.tests.serverdefaults;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Ports;

/** A running Quarkus application. */
final class QuarkusProcess implements AppServer {

    private final int port = Ports.choose(0);
    private final HttpClient client = Http.client();
    private final Command command;

    private QuarkusProcess(Path directory, IntFunction<List<String>> words) throws IOException {
        command = Command.start(directory, words.apply(port));
        try {
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> logText().contains("Listening on")
                            || !command.process().isAlive());
            if (!command.process().isAlive()) {
                throw new IOException("The application has not started:\n" + logText());
            }
        } catch (IOException | RuntimeException e) {
            command.close();
            throw e;
        }
    }

    /** Starts a project that is built, with these {@code key=value} pairs. Throws with its log if it fails. */
    static QuarkusProcess start(QuarkusProject project, List<String> settings) throws IOException {
        return new QuarkusProcess(
                project.directory(),
                port -> Stream.of(
                                Stream.of(Path.of(System.getProperty("java.home"), "bin/java")
                                        .toString()),
                                Stream.of(listen(port)),
                                settings.stream().map(setting -> "-D" + setting),
                                Stream.of("-jar", "target/quarkus-app/quarkus-run.jar"))
                        .flatMap(words -> words)
                        .toList());
    }

    static QuarkusProcess inDevMode(QuarkusProject project) throws IOException {
        return new QuarkusProcess(
                project.directory(),
                port -> project.command(
                        "quarkus:dev",
                        "-Ddebug=false",
                        "-Dquarkus.console.enabled=false",
                        listen(port)[0],
                        listen(port)[1]));
    }

    private static String[] listen(int port) {
        return new String[] {"-Dquarkus.http.host=127.0.0.1", "-Dquarkus.http.port=" + port};
    }

    HttpResponse<String> get(String path) {
        return send(HttpRequest.newBuilder(uri().resolve(path)));
    }

    /** Takes {@code user:password}. */
    HttpResponse<String> getAs(String login, String path) {
        return send(as(login, path));
    }

    HttpResponse<String> postAs(String login, String path, String json) {
        return send(as(login, path)
                .header("Content-Type", "application/json")
                .header("X-Requested-By", "test")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder as(String login, String path) {
        return HttpRequest.newBuilder(uri().resolve(path))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    HttpResponse<String> post(String path, String form) {
        return send(HttpRequest.newBuilder(uri().resolve(path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return client.sendAsync(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    @Override
    public URI uri() {
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    @Override
    public Path log() {
        return command.log();
    }

    @Override
    public long pid() {
        return command.process().pid();
    }

    @Override
    public boolean tryDeploy(Path archive) {
        throw new UnsupportedOperationException("The application is a part of the process.");
    }

    @Override
    public void undeploy(Path archive) {
        throw new UnsupportedOperationException("The application is a part of the process.");
    }

    @Override
    public void kill() {
        command.close();
    }
}
