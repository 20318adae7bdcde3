package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.FormElement;

/** A caller with cookies, who can follow the console's forms as a browser does. */
final class Client {

    static final String PASSWORD = "test-password";

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .cookieHandler(new CookieManager())
            .build();
    private final URI base;
    private final String user;

    /** The empty user is anonymous. */
    Client(URI base, String user) {
        this.base = base;
        this.user = user;
    }

    record Reply(HttpResponse<String> response) {
        int status() {
            return response.statusCode();
        }

        String body() {
            return response.body();
        }

        String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }

        Document html() {
            return Jsoup.parse(body(), response.uri().toString());
        }

        String text() {
            return html().select("main").text();
        }

        /** The last line, which is the result. */
        JsonObject json() {
            return parse(body().lines().reduce("", (earlier, later) -> later));
        }
    }

    static JsonObject parse(String json) {
        try (JsonReader reader = Json.createReader(new StringReader(json))) {
            return reader.readObject();
        }
    }

    static String authorization(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8));
    }

    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path)).timeout(Duration.ofMinutes(2));
        return user.isEmpty() ? request : request.header("Authorization", authorization(user));
    }

    HttpRequest.Builder form(String path, Map<String, String> fields) {
        return request(path)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(new Parameters(fields).query()));
    }

    HttpRequest.Builder json(String action, String body) {
        return request("api/" + action)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body));
    }

    Reply get(String path) {
        return send(request(path));
    }

    Reply api(String action, Map<String, ?> body) {
        return api(action, ConsoleJson.write(body));
    }

    Reply api(String action, String body) {
        return send(json(action, body).header(Csrf.HEADER, "test"));
    }

    /** Submits the page's first form, with some fields changed. */
    Reply submit(Reply page, Map<String, String> changes) {
        return submit(page, changes, UnaryOperator.identity());
    }

    /** Submits it to another address, as a load balancer may. */
    Reply submit(Reply page, Map<String, String> changes, UnaryOperator<String> address) {
        FormElement form = page.html().expectForm("form[method=post]");
        Map<String, String> fields = new HashMap<>();
        form.formData().forEach(field -> fields.put(field.key(), field.value()));
        fields.putAll(changes);
        return send(form(address.apply(form.attr("action")), fields));
    }

    Reply send(HttpRequest.Builder request) {
        try {
            return new Reply(http.send(request.build(), BodyHandlers.ofString()));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
