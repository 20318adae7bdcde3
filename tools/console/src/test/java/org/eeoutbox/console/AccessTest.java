package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("smoke")
class AccessTest extends EmbeddedConsole {

    private static final Client ANONYMOUS = new Client(BASE, "");
    private static final Client GUEST = new Client(BASE, "guest");
    private static final Client UNSECURED = new Client(BASE.resolve("/unsecured/ops/"), "operator");

    private static List<Integer> statuses(Function<Client, Reply> request) {
        return Stream.of(ANONYMOUS, UNSECURED, GUEST, VIEWER, OPERATOR)
                .map(request)
                .map(Reply::status)
                .toList();
    }

    @Test
    void readingNeedsEitherRoleAndShowsNoPayload() {
        Stream<String> queries = Stream.of(Query.values()).flatMap(query -> Stream.of(url(query), "api/" + url(query)));
        Stream.concat(queries, Stream.of("", "../ops", "api/openapi.json")).forEach(path -> {
            assertThat(statuses(client -> client.get(path))).as(path).containsExactly(401, 403, 403, 200, 200);
            Reply reply = OPERATOR.get(path);
            assertThat(reply.body()).doesNotContain("secret-4711");
            assertThat(reply.header("Content-Security-Policy"))
                    .contains("default-src 'none'", "base-uri 'none'")
                    .doesNotContain("unsafe", "form-action");
            assertThat(reply.header("Cache-Control")).isEqualTo("no-store");
        });
    }

    @ParameterizedTest
    @EnumSource
    void actingNeedsTheOperatorRole(OperatorAction action) {
        makePossible(action);
        assertThat(statuses(client -> client.get(url(action)))).containsExactly(401, 403, 403, 403, 200);
        assertThat(TABLES.audited()).isEmpty();

        assertThat(statuses(client -> client.api(action.path(), valid(action).values())))
                .containsExactly(401, 403, 403, 403, 200);
        // Each event of a bulk retry with fresh attempts is audited like a single one.
        OperatorAction audited = action == OperatorAction.RETRY_FAILED ? OperatorAction.REPUBLISH : action;
        assertThat(TABLES.audited())
                .isNotEmpty()
                .allMatch(name -> audited.path().startsWith(name));

        TABLES.reset();
        String token = token();
        assertThat(statuses(client -> client.send(
                        client.form(url(action), Map.of("csrf", token)).header("Cookie", "outbox-csrf=" + token))))
                .containsExactly(401, 403, 403, 403, 200);
        assertThat(TABLES.audited()).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void actingNeedsCsrfProtectionAndAReason(OperatorAction action) {
        String token = token();
        String json = ConsoleJson.write(valid(action).values());
        assertThat(Stream.of(
                                OPERATOR.form(url(action), Map.of()),
                                OPERATOR.form(url(action), Map.of("csrf", "0".repeat(64))),
                                OPERATOR.form(url(action), Map.of("csrf", token))
                                        .header("Sec-Fetch-Site", "same-site"),
                                OPERATOR.json(action.path(), json),
                                OPERATOR.json(action.path(), json)
                                        .header(Csrf.HEADER, "x")
                                        .header("Sec-Fetch-Site", "cross-site"))
                        .map(OPERATOR::send))
                .allMatch(reply -> reply.status() == 403 && reply.body().contains("CSRF"));
        assertThat(OPERATOR.get("api/" + url(action)).status()).isEqualTo(405);
        assertThat(OPERATOR.api(action.path(), valid(action).with("reason", " ").values())
                        .status())
                .isEqualTo(400);
        assertThat(TABLES.audited()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void everyLinkWorksForThoseWhoSeeIt(Query query) {
        for (Client client : List.of(VIEWER, OPERATOR)) {
            for (String link :
                    client.get(url(query)).html().select("main a, footer a").eachAttr("href")) {
                assertThat(client.get(link).status()).as(link).isEqualTo(200);
            }
        }
    }

    @Test
    void onlyAssetsArePublic() {
        assertThat(OPERATOR.get("").html().select("link, script"))
                .hasSize(5)
                .allMatch(asset ->
                        ANONYMOUS.get(asset.attr("href") + asset.attr("src")).status() == 200);
        assertThat(statuses(client -> client.get("templates/header.mustache")))
                .containsExactly(401, 403, 403, 404, 404);
    }

    @Test
    void theClosedPageAndTheDocsShowTheLoginThatTheServerTestsUse() throws IOException {
        String login = UNSECURED.get("").html().expectFirst("pre").wholeText();
        assertThat(Manual.CONSOLE.block("class Login")).contains(login);
    }
}
