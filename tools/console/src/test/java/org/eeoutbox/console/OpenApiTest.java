package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.console.Client.Reply;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("smoke")
class OpenApiTest extends EmbeddedConsole {

    private static final JsonObject DOCUMENT =
            Client.parse(VIEWER.get("api/openapi.json").body());

    private static JsonObject at(String pointer) {
        return DOCUMENT.getValue(pointer).asJsonObject();
    }

    @Test
    void listsExactlyTheRoutes() {
        assertThat(at("/paths"))
                .containsOnlyKeys(
                        ConsoleRoute.all().map(route -> "/" + route.path()).toList());
    }

    @ParameterizedTest
    @EnumSource
    void describesEachQuery(Query query) {
        String operation = "/paths/~1" + query.path() + "/get";
        assertThat(at(operation).getJsonArray("parameters"))
                .map(parameter -> parameter.asJsonObject().getString("name"))
                .isEqualTo(query.parameters());
        assertResponse(operation + "/responses/200", VIEWER.get("api/" + url(query)));
        assertResponse("/components/responses/Problem", VIEWER.get("api/" + url(query) + "&unknown=1"));
    }

    @ParameterizedTest
    @EnumSource
    void describesEachAction(OperatorAction action) {
        String operation = "/paths/~1" + action.path() + "/post";
        assertThat(at(operation + "/requestBody/content/application~1json/schema/properties"))
                .containsOnlyKeys(action.parameters());
        Parameters body =
                action == OperatorAction.REVEAL ? valid(action) : valid(action).with("dryRun", "true");
        Reply reply = OPERATOR.api(action.path(), body.values());
        assertResponse(operation + "/responses/" + reply.status(), reply);
        assertThat(reply.body().lines())
                .allMatch(line -> action == OperatorAction.REVEAL || line.contains("\"dryRun\":true"));
        assertThat(reply.json().getString("explanation", "Dry run")).startsWith("Dry run");
        assertThat(TABLES.audited()).isSubsetOf("reveal");
    }

    @Test
    void describesParkedEvents() {
        TABLES.park("orders@billing", "a-1");
        assertResponse("/paths/~1event/get/responses/200", VIEWER.get("api/event?id=a-1"));
        assertResponse("/paths/~1consumers/get/responses/200", VIEWER.get("api/consumers"));
    }

    @Test
    void describesConsumersWithTheirFailuresAndRequests() {
        AggregatePagesTest.parkOrder42();
        OPERATOR.api("reprocess", Map.of("id", Tables.PUBLISHED.toString(), "consumer", "shipping", "reason", "r"));
        Reply aggregate = VIEWER.get("api/aggregate?aggregateType=order&aggregateId=42");

        assertThat(aggregate.body()).contains("\"stackTrace\"", "\"reprocessing\":{\"name\"");
        assertResponse("/paths/~1aggregate/get/responses/200", aggregate);
        assertResponse("/paths/~1search/get/responses/200", VIEWER.get("api/search?id=42"));
        assertResponse("/paths/~1event/get/responses/200", VIEWER.get("api/event?id=" + Tables.POISON));
    }

    @Test
    void describesStalledConsumers() {
        stall(new StalledConsumer("orders", "It fails.", Optional.of("7"), Optional.of(Duration.ofMinutes(3))));
        Reply reply = VIEWER.get("api/overview");

        assertResponse("/paths/~1overview/get/responses/200", reply);
        assertThat(reply.json()
                        .getJsonArray("stalledConsumers")
                        .getJsonObject(0)
                        .getInt("elapsed"))
                .isEqualTo(180);
    }

    @Test
    void describesPausedConsumers() {
        makePossible(OperatorAction.RESUME_CONSUMER);
        Reply reply = VIEWER.get("api/overview");

        assertResponse("/paths/~1overview/get/responses/200", reply);
        assertThat(reply.json().getJsonArray("pausedConsumers")).hasSize(1);
    }

    @Test
    void describesConsumerGaps() {
        TABLES.miss("mailer", "REPLAY");
        TABLES.miss("printer", "REPROCESS");
        Reply reply = VIEWER.get("api/overview");

        assertResponse("/paths/~1overview/get/responses/200", reply);
        assertThat(reply.json().getJsonArray("consumerGaps")).hasSize(2);
    }

    @Test
    void describesIncomingChannels() {
        receive(IncomingPageTest.kafka("orders", 3, 4), IncomingPageTest.kafka("refunds", Double.NaN));
        assertResponse("/paths/~1overview/get/responses/200", VIEWER.get("api/overview"));
    }

    @Test
    void describesTenantsAndStores() {
        TenantStores.reset();
        Client viewer = new Client(BASE.resolve(TenantStores.PATH), "viewer");
        assertResponse("/paths/~1overview/get/responses/200", viewer.get("api/overview"));
        assertResponse("/paths/~1events/get/responses/200", viewer.get("api/events?tenant=small"));
    }

    private static void assertResponse(String pointer, Reply reply) {
        String type = reply.header("Content-Type").replaceFirst(";.*", "");
        assertThat(at(pointer + "/content")).as(reply.body()).containsOnlyKeys(type);
        assertConforms(
                reply.json(), at(pointer + "/content").getJsonObject(type).getJsonObject("schema"));
    }

    /** Stricter than JSON Schema: an undocumented property fails. */
    private static void assertConforms(JsonValue value, JsonObject schema) {
        switch (schema.getString("type", "$ref")) {
            case "$ref" -> assertConforms(value, at(schema.getString("$ref").substring(1)));
            case "array" -> value.asJsonArray().forEach(item -> assertConforms(item, schema.getJsonObject("items")));
            case "object" -> assertMembers(value.asJsonObject(), schema);
            case "string" -> assertThat(value).isInstanceOf(JsonString.class);
            case "boolean" -> assertThat(value).isIn(JsonValue.TRUE, JsonValue.FALSE);
            default -> assertThat(value).isInstanceOf(JsonNumber.class);
        }
        if (schema.containsKey("enum")) {
            assertThat(schema.getJsonArray("enum")).contains(value);
        }
    }

    private static void assertMembers(JsonObject value, JsonObject schema) {
        JsonObject properties = schema.getJsonObject("properties");
        if (properties == null) {
            value.values().forEach(member -> assertConforms(member, schema.getJsonObject("additionalProperties")));
            return;
        }
        assertThat(value.keySet())
                .isSubsetOf(properties.keySet())
                .containsAll(schema.getJsonArray("required").getValuesAs(JsonString::getString));
        value.forEach((name, member) -> assertConforms(member, properties.getJsonObject(name)));
    }
}
