package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What depends on the server: the web fragment, injection, login, roles, encodings and streaming. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ServerContract {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A server that runs {@link ShopWar}'s applications. */
    abstract URI server();

    URI console() {
        return server().resolve("/shop/outbox-console/");
    }

    Client as(String user) {
        return new Client(console(), user);
    }

    /** Stores four payments through the application's own, open route, and returns the ID of the poisoned second one. */
    String poison(String order) {
        Client customer = as("");
        assertThat(customer.send(customer.form(
                                "../payments/" + order + "?cents=100&cents=-200&cents=300&cents=400", Map.of()))
                        .status())
                .isEqualTo(204);
        Client viewer = as("viewer");
        assertThat(viewer.get("api/events").body()).contains("items");
        return await().atMost(TIMEOUT)
                .until(
                        () -> viewer.get("api/events?aggregateId=" + order)
                                .json()
                                .getJsonArray("items"),
                        items -> !items.isEmpty())
                .getJsonObject(0)
                .getString("id");
    }

    void awaitBooked(String order, String amounts) {
        Client customer = as("");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(customer.get("../payments/" + order).body()).isEqualTo(amounts));
    }

    static void assertAdminMayOperate(URI server, String application) {
        URI console = server.resolve("/" + application + "/outbox-console/");
        for (String stranger : List.of("", "unknown")) {
            Reply reply = new Client(console, stranger).get("");
            assertThat(reply.status()).as("the status for '%s'", stranger).isEqualTo(401);
            assertThat(reply.header("WWW-Authenticate")).startsWith("Basic");
        }
        Client admin = new Client(console, "admin");
        assertThat(admin.api("resume", Map.of("channel", "payments", "reason", "test"))
                        .body())
                .contains("explanation");
        assertThat(admin.get("audit").text()).contains("admin resume");
    }

    /** Places an order as the user admin, and waits for the rows of both consumers, which name their callers. */
    static void assertCallers(URI server, String rows) {
        Client admin = new Client(server.resolve("/roles/"), "admin");
        assertThat(admin.get("orders").body()).isEqualTo("[]");
        assertThat(admin.send(admin.form("orders", Map.of())).status()).isEqualTo(204);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(admin.get("orders").body()).isEqualTo(rows));
    }

    static void assertClosed(URI server) {
        Client client = new Client(server.resolve("/unsecured/outbox-console/"), "");
        Reply page = client.get("");
        assertThat(page.body())
                .as("%s %s", page.status(), page.response().headers())
                .contains("Add a login", "appSecurity-5.0");
        assertThat(List.of(page, client.get("api/overview"), client.api("pause", "{}")))
                .map(Reply::status)
                .isSubsetOf(401, 403);
    }

    @Test
    void withoutALoginItIsClosedAndShowsTheFix() {
        assertClosed(server());
    }

    @Test
    void aFormLoginLeadsBackToTheConsole() {
        Client client = new Client(server().resolve("/form/outbox-console/"), "");
        assertThat(client.get("").body()).isEqualTo("Please log in");
        Reply page = client.send(
                client.form("../j_security_check", Map.of("j_username", "viewer", "j_password", Client.PASSWORD)));
        assertThat(page.html().text()).contains("viewer (read-only)", "Channels");
        assertThat(client.get("audit").body()).contains("Actor");
    }

    @Test
    void theContainersRolesDecide() {
        assertThat(as("").get("").header("WWW-Authenticate")).startsWith("Basic");
        List<Client> clients = Stream.of("", "unknown", "guest", "viewer", "admin")
                .map(this::as)
                .toList();
        for (String path :
                List.of("../outbox-console", "", "quarantine", "events", "consumers", "audit", "api/overview")) {
            assertThat(clients)
                    .as(path)
                    .map(client -> client.get(path).status())
                    .containsExactly(401, 401, 403, 200, 200);
        }
        assertThat(clients)
                .map(client -> client.api("resume", Map.of("channel", "payments", "reason", "test"))
                        .status())
                .containsExactly(401, 401, 403, 403, 409);
    }

    @Test
    void aRepairAndABulkRepublishRunAsTheCaller() {
        String id = poison("1001");
        Client admin = as("admin");
        assertThat(admin.api(
                                "repair",
                                Map.of("id", id, "reason", "test", "payload", Map.of("order", "1001", "cents", 200)))
                        .body())
                .contains("\"done\":true");
        Reply preview = admin.submit(admin.get("republish-all?aggregateId=1001"), Map.of("reason", "Grüße ✓"));
        assertThat(admin.submit(preview, Map.of()).text()).contains("1 of 1 done", "Finished: 1 of 1");

        awaitBooked("1001", "[100, 200, 300, 400]");
        assertThat(admin.get("audit?id=" + id).text()).contains("admin republish", "Grüße ✓");
        assertThat(admin.get("consumers").text()).contains("ledger ok");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(admin.get("api/overview").body()).containsPattern("\"perSecond\":(?!0\\.0,)"));
    }
}
