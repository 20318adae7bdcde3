package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.PayaraMicro;

/** Calls the REST API of a deployed application. */
public record ShopClient(URI api) {
    public static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final HttpClient HTTP = Http.client();

    /** Waits until the quickstart is deployed under /shop. */
    public static ShopClient of(PayaraMicro server) {
        ShopClient shop = new ShopClient(server.uri().resolve("shop/api/"));
        server.awaitReady(shop.api().resolve("orders/invoices"), TIMEOUT);
        return shop;
    }

    public static void assertDeliversOnPayara(Path war, Path directory) throws Exception {
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .deploy(war, "/shop")
                .start()) {
            of(server).assertDelivers(server.log());
        }
    }

    public static void assertDelivers(URI server, Path log) throws Exception {
        new ShopClient(server.resolve("shop/api/")).assertDelivers(log);
    }

    /** The requests of getting started give the output shown there, and the outbox has nothing to warn about. */
    public void assertDelivers(Path log) throws Exception {
        assertDeliversWithWarnings(log);
    }

    /** The same, with one warning for each of the texts. */
    public void assertDeliversWithWarnings(Path log, String... texts) throws Exception {
        post("orders", "application/x-www-form-urlencoded", "total=19.99");

        await().atMost(TIMEOUT).until(() -> !get("orders/invoices").equals("[]"));
        assertThat(GettingStarted.page()).contains("This prints `" + get("orders/invoices") + "`");
        assertThat(Files.readAllLines(log))
                .anyMatch(line -> line.contains("OUTBOX-"))
                .noneMatch(line -> line.contains("No SLF4J providers"))
                .filteredOn(line -> line.contains("OUTBOX-") || line.contains("eeoutbox"))
                .filteredOn(Pattern.compile("WARN|SEVERE|ERROR| [WE] ").asPredicate())
                .zipSatisfy(List.of(texts), (line, text) -> assertThat(line).contains(text));
    }

    public String get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(api.resolve(path)));
    }

    public void post(String path, String contentType, String body) throws IOException, InterruptedException {
        send(HttpRequest.newBuilder(api.resolve(path))
                .header("Content-Type", contentType)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    public static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                HTTP.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response::body).isBetween(200, 299);
        return response.body();
    }
}
