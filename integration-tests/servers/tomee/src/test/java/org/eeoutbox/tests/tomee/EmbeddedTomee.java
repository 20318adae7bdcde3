package org.eeoutbox.tests.tomee;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.Checkout;
import org.eeoutbox.lab.ChildJvm;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Jdks;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.War;

/** TomEE in a JVM of its own on JDK 17, with the quickstart as docs/topics/servers.md sets it up. */
record EmbeddedTomee(ChildJvm process, int port, Path log) implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final HttpClient HTTP = Http.client();
    private static final Path POMS = Path.of("src/test/maven").toAbsolutePath();
    private static final Path TARGET = Path.of("target").toAbsolutePath();

    /** The quickstart with the manual's libraries and data source. The elements go before the unit's mapping file. */
    static War quickstart(Path directory, DatabaseServer database, String elements) throws IOException {
        Path root = Checkout.root();
        String unit = Files.readString(root.resolve("examples/quickstart/src/main/resources/META-INF/persistence.xml"));
        War war = War.copy(root.resolve("integration-tests/servers/quickstart-local/target/shop.war"), directory)
                .withResource("META-INF/persistence.xml", unit.replace("<mapping-file>", elements + "<mapping-file>"))
                .withFile(
                        "WEB-INF/resources.xml",
                        fromManual("<resources>")
                                .replace("jdbc:postgresql://localhost/shop", database.jdbcUrl())
                                .replace("UserName = shop", "UserName = " + database.user())
                                .replace("Password = secret", "Password = " + database.password()));
        for (String jar : classPath("libraries").split(File.pathSeparator, -1)) {
            war.withLibrary(Path.of(jar));
        }
        return war;
    }

    /** The code block of docs/topics/servers.md that begins with the text. */
    static String fromManual(String beginning) {
        return Markdown.page("docs/topics/servers.md").code("xml").stream()
                .filter(block -> block.startsWith(beginning))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("No block of docs/topics/servers.md begins with " + beginning))
                .stripTrailing();
    }

    static EmbeddedTomee start(War war, DatabaseServer database) throws IOException {
        int port = Ports.choose(0);
        Path log = war.path().resolveSibling("tomee.log");
        List<String> options = new ArrayList<>(ChildJvm.QUICK_START);
        options.add("-Djava.io.tmpdir=" + war.path().getParent());
        ChildJvm process = ChildJvm.start(
                Jdks.oldest(),
                Map.of(),
                classPath("server") + File.pathSeparator + database.product().driverJar(),
                options,
                List.of(
                        "org.apache.tomee.embedded.Main",
                        "--port=" + port,
                        "--shutdown=" + Ports.choose(0),
                        "--property=connector.attributes.address=127.0.0.1",
                        "--directory=" + war.path().resolveSibling("tomee"),
                        "--context=shop",
                        "--path=" + war.path()),
                log);
        return new EmbeddedTomee(process, port, log);
    }

    /** Downloads the dependencies of one of the poms. */
    private static String classPath(String pom) throws IOException {
        Path file = POMS.resolve(pom + ".xml");
        Path result = TARGET.resolve(pom + ".classpath");
        if (Files.notExists(result)
                || Files.getLastModifiedTime(result).compareTo(Files.getLastModifiedTime(file)) < 0) {
            Maven.ofThisBuild()
                    .run(
                            TARGET,
                            "--global-settings=" + POMS.resolve("settings.xml"),
                            "--file=" + file,
                            "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                            "-DincludeScope=runtime",
                            "-Dmdep.regenerateFile",
                            "-Dmdep.outputFile=" + result);
        }
        return Files.readString(result);
    }

    String logText() throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    /** Fails early if the server has ended without logging the text. */
    void awaitLog(String text) {
        await(text + " in " + log)
                .atMost(TIMEOUT)
                .failFast(() -> !process.isAlive() && !logText().contains(text))
                .until(() -> logText().contains(text));
    }

    void awaitDeployment() {
        await("the deployment; see " + log)
                .atMost(TIMEOUT)
                .failFast(() -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> get("orders/invoices") == 200);
    }

    /** Returns the status of a resource of the quickstart's API. */
    int get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    /** Sends a form to the quickstart's API, and returns the status. */
    int post(String path, String form) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/shop/api/" + path))
                .timeout(TIMEOUT);
    }

    private static int send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Override
    public void close() {
        process.close();
    }
}
