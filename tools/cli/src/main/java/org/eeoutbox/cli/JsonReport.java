package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.PrintWriter;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.internal.payload.Utf8Text;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.CatchUpReport;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.ParkedEvent;

/** One JSON object on one line. What is absent is null; times are ISO 8601 in UTC. */
final class JsonReport implements Report {

    /** JSON allows these in a string, but a terminal may obey them. */
    private static final Pattern UNESCAPED_CONTROL = Pattern.compile("[\\x7f-\\x9f]");

    private final PrintWriter out;

    JsonReport(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void page(String kind, Page<ListedEvent> page) {
        JsonArrayBuilder events = jsonp().createArrayBuilder();
        page.items().forEach(event -> events.add(listed(event)));
        print(jsonp().createObjectBuilder()
                .add("events", events)
                .add("next", page.next().<JsonValue>map(jsonp()::createValue).orElse(JsonValue.NULL)));
    }

    @Override
    public void details(Finder.Found found, Optional<EventContent> content, boolean whole) {
        EventDetails details = found.details();
        JsonArrayBuilder copies = jsonp().createArrayBuilder();
        JsonValue own = JsonValue.NULL;
        for (ParkedEvent each : found.parked()) {
            if (each.event().id().equals(details.event().id())) {
                own = parked(each).build();
            } else {
                copies.add(parked(each));
            }
        }
        JsonObjectBuilder json = listed(found.listed())
                .add("block", details.block().map(JsonReport::block).orElse(JsonValue.NULL))
                .add("parked", own)
                .add("copies", copies)
                .add("stackTrace", ViewJson.text(found.stackTrace()))
                .add("view", ViewJson.nullable(found.view(), ViewJson::event));
        content.ifPresent(carried -> json.add("content", content(carried)));
        print(json);
    }

    @Override
    public void outcomes(List<Outcome> outcomes, boolean dryRun) {
        JsonArrayBuilder results = jsonp().createArrayBuilder();
        outcomes.forEach(outcome -> results.add(
                jsonp().createObjectBuilder().add("done", outcome.done()).add("explanation", outcome.explanation())));
        print(jsonp().createObjectBuilder().add("dryRun", dryRun).add("results", results));
    }

    @Override
    public void bulk(BulkOutcome outcome, List<AffectedConsumers> affected, boolean dryRun) {
        print(counts(outcome, affected, dryRun));
    }

    @Override
    public void catchUp(CatchUpReport result, boolean dryRun) {
        JsonObjectBuilder json = counts(result.outcome(), List.of(), dryRun);
        result.overtaken().ifPresent(count -> json.add("overtaken", count));
        print(json);
    }

    @Override
    public void discard(DiscardReport result, boolean dryRun) {
        print(counts(result.outcome(), result.affected(), dryRun)
                .add("until", result.until().toString())
                .add("notes", jsonp().createArrayBuilder(result.notes())));
    }

    private static JsonObjectBuilder counts(BulkOutcome outcome, List<AffectedConsumers> affected, boolean dryRun) {
        JsonObjectBuilder passedOver = jsonp().createObjectBuilder();
        outcome.passedOver().forEach(passedOver::add);
        JsonArrayBuilder channels = jsonp().createArrayBuilder();
        affected.forEach(each -> channels.add(jsonp().createObjectBuilder()
                .add("channel", each.channel())
                .add("consumers", jsonp().createArrayBuilder(each.consumers()))
                .add("complete", each.complete())
                .add("explanation", each.explanation())));
        return jsonp().createObjectBuilder()
                .add("dryRun", dryRun)
                .add("matched", outcome.matched())
                .add("done", outcome.done())
                .add("passedOver", passedOver)
                .add("affected", channels);
    }

    private static JsonObjectBuilder listed(ListedEvent event) {
        return event(event.stored())
                .add("eventId", event.eventId())
                .add(
                        "eventSequence",
                        ViewJson.nullable(event.eventSequence().stream().boxed().findAny(), jsonp()::createValue))
                .add("consumer", ViewJson.text(event.consumer()));
    }

    static JsonObjectBuilder event(EventInfo event) {
        return jsonp().createObjectBuilder()
                .add("id", event.id().toString())
                .add("state", Names.of(event.state()))
                .add("channel", event.aggregate().channel())
                .add("aggregateType", event.aggregate().type())
                .add("aggregateId", event.aggregate().id())
                .add(
                        "tenant",
                        event.tenant().<JsonValue>map(jsonp()::createValue).orElse(JsonValue.NULL))
                .add("type", event.type())
                .add("version", event.version())
                .add(
                        "sequence",
                        event.sequence().isPresent()
                                ? jsonp().createValue(event.sequence().getAsLong())
                                : JsonValue.NULL)
                .add(
                        "payloadBytes",
                        event.payloadBytes().isPresent()
                                ? jsonp().createValue(event.payloadBytes().getAsInt())
                                : JsonValue.NULL)
                .add("occurredAt", event.occurredAt().toString())
                .add("since", event.since().toString())
                .add("waiting", event.waiting().map(JsonReport::waiting).orElse(JsonValue.NULL))
                .add("failure", event.failure().map(JsonReport::failure).orElse(JsonValue.NULL));
    }

    private static JsonObjectBuilder parked(ParkedEvent parked) {
        return jsonp().createObjectBuilder()
                .add("event", event(parked.event()))
                .add("channel", parked.channel())
                .add("consumer", parked.consumer())
                .add(
                        "originalId",
                        parked.originalId().<JsonValue>map(jsonp()::createValue).orElse(JsonValue.NULL));
    }

    private static JsonValue waiting(EventInfo.Waiting waiting) {
        return jsonp().createObjectBuilder()
                .add("reason", waiting.reason())
                .add(
                        "until",
                        waiting.until()
                                .<JsonValue>map(time -> jsonp().createValue(time.toString()))
                                .orElse(JsonValue.NULL))
                .build();
    }

    static JsonValue failure(EventInfo.Failure failure) {
        return jsonp().createObjectBuilder()
                .add("attempts", failure.attempts())
                .add("kind", failure.kind())
                .add("error", failure.error())
                .build();
    }

    private static JsonValue block(EventDetails.Block block) {
        return jsonp().createObjectBuilder()
                .add("held", block.held())
                .add("eventId", block.eventId().toString())
                .add("sequence", block.sequence())
                .add("previousSequence", block.previousSequence())
                .add("since", block.since().toString())
                .add("waiting", block.waiting())
                .build();
    }

    private static JsonObjectBuilder content(EventContent content) {
        Optional<String> text = content.payload().flatMap(Utf8Text::of);
        JsonValue payload = text.isPresent()
                ? jsonp().createValue(text.get())
                : content.payload()
                        .<JsonValue>map(
                                bytes -> jsonp().createValue(Base64.getEncoder().encodeToString(bytes)))
                        .orElse(JsonValue.NULL);
        return jsonp().createObjectBuilder()
                .add("contentType", content.contentType())
                .add("encoding", text.isPresent() || content.payload().isEmpty() ? "text" : "base64")
                .add("payload", payload)
                .add(
                        "headers",
                        content.headers().<JsonValue>map(jsonp()::createValue).orElse(JsonValue.NULL));
    }

    void print(JsonObjectBuilder json) {
        out.println(UNESCAPED_CONTROL
                .matcher(json.build().toString())
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0))));
    }
}
