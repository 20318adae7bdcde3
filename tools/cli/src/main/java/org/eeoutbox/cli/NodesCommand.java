package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.operations.NodeSummary;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the nodes by their reports. */
@NullMarked
@Command(name = "nodes", description = "List the nodes, with what each publishes and consumes.")
final class NodesCommand extends BaseCommand {

    private static final int LONGEST_CELL = 600;

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Override
    public Integer call() {
        List<NodeSummary> nodes = StatusCommand.open(database.dataSource(environment(), false), checkedNames())
                .nodes();
        if (isJson()) {
            JsonArrayBuilder all = jsonp().createArrayBuilder();
            nodes.forEach(node -> all.add(json(node)));
            out().println(jsonp().createObjectBuilder().add("nodes", all).build());
        } else if (nodes.isEmpty()) {
            out().println(
                            "No node reports here. Nodes report to the default store, if their database user may; 'outboxctl doctor' checks that.");
        } else {
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of("NODE", "STATE", "STARTED", "LAST SEEN", "WORK"));
            nodes.forEach(node -> addRows(node, rows));
            new TableReport(out()).table(rows);
        }
        return 0;
    }

    private static void addRows(NodeSummary node, List<List<String>> rows) {
        List<String> work = new ArrayList<>();
        node.publishes()
                .forEach(each -> work.add((node.state().equals("running") ? "publishes " : "published ")
                        + each.channel() + " to " + each.destination()));
        for (NodeSummary.Consumes each : node.consumes()) {
            work.add((each.reception() == null ? "ran " : "runs ") + each.consumer() + " on " + each.channel()
                    + (each.reception() == null ? "" : ": " + each.reception())
                    + (each.lagRecords() == null ? "" : ", lag " + each.lagRecords()));
        }
        if (work.isEmpty()) {
            work.add("unknown: it cannot write its report");
        }
        work.replaceAll(line -> Texts.cell(line, LONGEST_CELL));
        rows.add(List.of(
                Texts.cell(node.name(), LONGEST_CELL),
                node.state(),
                time(node.startedAt()),
                time(node.seenAt()),
                work.get(0)));
        work.stream().skip(1).forEach(line -> rows.add(List.of("", "", "", "", line)));
    }

    private static String time(@Nullable Instant time) {
        return time == null ? "" : time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static JsonObjectBuilder json(NodeSummary node) {
        JsonArrayBuilder publishes = jsonp().createArrayBuilder();
        for (NodeSummary.Publishes each : node.publishes()) {
            publishes.add(jsonp().createObjectBuilder()
                    .add("channel", each.channel())
                    .add("destination", each.destination()));
        }
        JsonArrayBuilder consumes = jsonp().createArrayBuilder();
        for (NodeSummary.Consumes each : node.consumes()) {
            consumes.add(jsonp().createObjectBuilder()
                    .add("channel", each.channel())
                    .add("consumer", each.consumer())
                    .add("reception", text(each.reception()))
                    .add(
                            "lagRecords",
                            each.lagRecords() == null
                                    ? JsonValue.NULL
                                    : jsonp().createValue(each.lagRecords().longValue())));
        }
        return jsonp().createObjectBuilder()
                .add("name", node.name())
                .add("state", node.state())
                .add("startedAt", text(node.startedAt()))
                .add("seenAt", text(node.seenAt()))
                .add("publishes", publishes)
                .add("consumes", consumes);
    }

    private static JsonValue text(@Nullable Object value) {
        return value == null ? JsonValue.NULL : jsonp().createValue(value.toString());
    }
}
