package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("smoke")
class InputTest extends EmbeddedConsole {

    private static void assertNoMarkup(Reply reply) {
        assertThat(reply.status()).as(reply.body()).isLessThan(500);
        assertThat(reply.html().select("x-text, [a]")).isEmpty();
        // No content security policy limits where a form sends its fields and the CSRF token.
        assertThat(reply.html().select("form, [formaction]"))
                .map(element -> element.attr("action") + element.attr("formaction"))
                .allMatch(address -> address.startsWith(BASE.getPath()));
    }

    @ParameterizedTest
    @EnumSource
    void storedAndSearchedMarkupStaysText(Query query) {
        TABLES.schedule("2999-01-01T00:00:00Z");
        Reply page = OPERATOR.get(url(query));
        assertNoMarkup(page);
        assertThat(page.text()).contains(Tables.MARKUP);
        for (String name : query.parameters()) {
            assertNoMarkup(OPERATOR.get(
                    query.path() + "?" + valid(query).with(name, Tables.MARKUP).query()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void submittedMarkupStaysText(OperatorAction action) {
        Parameters fields = valid(action).with("csrf", token());
        for (String name : action.parameters()) {
            Parameters dry = action == OperatorAction.REVEAL ? fields : fields.with("dryRun", "true");
            assertNoMarkup(OPERATOR.send(
                    OPERATOR.form(action.path(), dry.with(name, Tables.MARKUP).values())));
        }
        assertNoMarkup(OPERATOR.get(url(action)));
        assertNoMarkup(OPERATOR.send(OPERATOR.form(
                action.path(), fields.with("expected", Tables.MARKUP).values())));
    }

    @Test
    void noTemplateTurnsEscapingOff() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/resources/org/eeoutbox/console/templates"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content(UTF_8).doesNotContain("{{{", "{{&", "{{="));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"repair", "api/repair"})
    void anOversizedBodyIsRefusedBeforeItIsSent(String path) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), BASE.getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(String.join(
                                    "\r\n",
                                    "POST " + BASE.getPath() + path + " HTTP/1.1",
                                    "Host: localhost",
                                    "Authorization: " + Client.authorization("operator"),
                                    "X-Requested-By: test",
                                    "Content-Length: 5000000000",
                                    "",
                                    "")
                            .getBytes(UTF_8));
            assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 413");
        }
    }

    @Test
    void chunkedBodiesQueriesAndNestingAreLimitedToo() {
        var chunked =
                BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[RequestReader.MAX_BODY + 1]));
        assertThat(OPERATOR.send(OPERATOR.request("repair").POST(chunked)).status())
                .isEqualTo(413);
        assertThat(OPERATOR.get("events?type=" + "x".repeat(RequestReader.MAX_QUERY))
                        .status())
                .isEqualTo(414);
        assertThat(OPERATOR.api("pause", "[".repeat(100_000)).body()).contains("more than 500 levels");
        assertThat(OPERATOR.api("pause", "{\"a\":" + "1".repeat(5_000) + "}").body())
                .contains("1000 digits");
    }

    @Test
    void aRepairTakesItsPayloadAndHeadersAsNestedJson() {
        String payload = "{\"a\":[1.50,-2,true,false,null,{},[]],\"é\\n\":{\"b\":\"\\\"✓\"}}";

        Reply reply = OPERATOR.api("repair", """
                {"payload": %s, "headers": {"n": 1, "list": [1, "x"]}, "id": "%s", "reason": "r"}
                """.formatted(payload, Tables.POISON));

        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        assertThat(TABLES.poison().payload().orElseThrow()).asString(UTF_8).isEqualTo(payload);
        assertThat(HeaderFields.parse("headers", TABLES.poison().headers().orElseThrow()))
                .isEqualTo(Map.of("n", "1", "list", "[1,\"x\"]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"reason":"r"}                             | Give a filter
            {"reason":"r","all":true,"dryrun":true}    | Unknown parameter
            {"reason":"r","all":true,"dryRun":"maybe"} | true or false
            {"reason":"r","all":true,"type":""}        | is required
            {"reason":"r","all":true,"type":null}      | is null
            {"reason":"r","from":"01/02/2026"}         | a time such as
            {"reason":"r","all":true} x                | not valid JSON
            {"reason":"r","all":true                   | not valid JSON
            []                                         | a JSON object
            """)
    void aMistakeNeverWidensABulkOperation(String body, String message) {
        Reply reply = OPERATOR.api("discard-all", body);
        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.json().getString("detail")).contains(message);
        assertThat(TABLES.audited()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-03-01", " 2026-03-01 00:00", "2026-03-01 00:00:00 UTC", "2026-03-01t01:00+01:00"})
    void timesAreUtcUnlessTheyHaveAnOffset(String text) {
        assertThat(new Parameters(Map.of("from", text)).time("from")).contains(Instant.parse("2026-03-01T00:00:00Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/shop/ops/", "/filtered/ops/"})
    void formsKeepTheirText(String base) {
        Client client = new Client(BASE.resolve(base), "operator");
        client.submit(client.get(url(OperatorAction.PAUSE)), REASON);
        assertThat(TABLES.sql("SELECT reason FROM outbox_audit WHERE action = 'pause' AND detail IS NULL"))
                .containsExactly(Tables.MARKUP);
    }
}
