package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventView;
import org.jspecify.annotations.NullMarked;

/** The views of aggregates and events, by the conventions of {@link JsonReport}. */
@NullMarked
final class ViewJson {

    private ViewJson() {}

    static JsonObjectBuilder result(InspectCommand.Result result) {
        return jsonp().createObjectBuilder()
                .add("matches", array(result.matches(), match -> name(match).build()))
                .add("aggregate", nullable(result.aggregate(), ViewJson::aggregate))
                .add("events", array(result.events(), ViewJson::event))
                .add("notes", array(result.notes(), jsonp()::createValue));
    }

    /** As everywhere in outboxctl, the ID is in its stored form. */
    private static JsonObjectBuilder name(AggregateRef aggregate) {
        return jsonp().createObjectBuilder()
                .add("aggregateType", aggregate.type())
                .add("aggregateId", aggregate.storedId())
                .add("tenant", text(aggregate.tenant()));
    }

    private static JsonValue aggregate(AggregateView view) {
        return name(view.aggregate())
                .add("events", array(view.events(), ViewJson::event))
                .add("truncated", view.truncated())
                .add("next", text(view.next()))
                .add(
                        "total",
                        jsonp().createObjectBuilder()
                                .add("value", view.total().value())
                                .add("capped", view.total().capped()))
                .add("summary", array(view.summary(), ViewJson::summary))
                .add("blockers", array(view.blockers(), jsonp()::createValue))
                .add("actions", array(view.actions(), ViewJson::action))
                .add("progress", array(view.progress(), ViewJson::progress))
                .add("notes", array(view.notes(), jsonp()::createValue))
                .build();
    }

    private static JsonValue summary(AggregateView.Summary summary) {
        return jsonp().createObjectBuilder()
                .add("consumer", text(summary.consumer()))
                .add("states", counts(summary.states()))
                .add("reprocessing", counts(summary.reprocessing()))
                .build();
    }

    private static JsonObjectBuilder counts(Map<String, Integer> counts) {
        JsonObjectBuilder json = jsonp().createObjectBuilder();
        counts.forEach(json::add);
        return json;
    }

    private static JsonValue progress(AggregateView.Progress progress) {
        return jsonp().createObjectBuilder()
                .add("consumer", progress.consumer())
                .add("source", progress.source())
                .add("sequence", progress.sequence())
                .add("seenOn", progress.seenOn().toString())
                .build();
    }

    static JsonValue event(EventView event) {
        return jsonp().createObjectBuilder()
                .add("id", event.id())
                .add("state", Names.of(event.state()))
                .add("channel", text(event.channel()))
                .add("aggregateType", text(event.aggregate().map(AggregateRef::type)))
                .add("aggregateId", text(event.aggregate().map(AggregateRef::storedId)))
                .add("tenant", text(event.aggregate().flatMap(AggregateRef::tenant)))
                .add("type", text(event.type()))
                .add("sequence", nullable(event.sequence().stream().boxed().findAny(), jsonp()::createValue))
                .add("occurredAt", text(event.occurredAt()))
                .add("publishedAt", text(event.publishedAt()))
                .add("stored", row(event.stored()))
                .add("blockedBy", text(event.blockedBy()))
                .add("stackTrace", text(event.stackTrace()))
                .add("consumers", array(event.consumers(), ViewJson::consumer))
                .add("actions", array(event.actions(), ViewJson::action))
                .build();
    }

    private static JsonValue consumer(ConsumerView consumer) {
        return jsonp().createObjectBuilder()
                .add("name", consumer.name())
                .add("state", Names.of(consumer.state()))
                .add("explanation", consumer.explanation())
                .add("since", text(consumer.since()))
                .add("failure", nullable(consumer.failure(), JsonReport::failure))
                .add("stackTrace", text(consumer.stackTrace()))
                .add("copy", row(consumer.copy()))
                .add("blockedBy", text(consumer.blockedBy()))
                .add("reprocessing", nullable(consumer.reprocessing(), ViewJson::consumer))
                .add("actions", array(consumer.actions(), ViewJson::action))
                .build();
    }

    private static JsonValue action(AuditEntry entry) {
        return jsonp().createObjectBuilder()
                .add("at", entry.at().toString())
                .add("actor", entry.actor())
                .add("action", entry.action())
                .add("reason", entry.reason())
                .add("channel", text(entry.channel()))
                .add("eventId", text(entry.eventId()))
                .add("detail", text(entry.detail()))
                .build();
    }

    private static JsonValue row(Optional<EventInfo> row) {
        return nullable(row, event -> JsonReport.event(event).build());
    }

    static JsonValue text(Optional<?> value) {
        return nullable(value, present -> jsonp().createValue(present.toString()));
    }

    static <T> JsonValue nullable(Optional<T> value, Function<T, JsonValue> convert) {
        return value.map(convert).orElse(JsonValue.NULL);
    }

    private static <T> JsonArrayBuilder array(List<T> items, Function<T, JsonValue> convert) {
        JsonArrayBuilder array = jsonp().createArrayBuilder();
        items.forEach(item -> array.add(convert.apply(item)));
        return array;
    }
}
