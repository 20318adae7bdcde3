package org.eeoutbox.cli;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.ChannelCounts;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.OutboxInspection;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the overview. */
@NullMarked
@Command(name = "status", description = "Show each channel's state and backlog.")
final class StatusCommand extends BaseCommand {

    /** The reason is the last column, so it shifts no other. A pause's reason can have any length. */
    private static final int LONGEST_CELL = 600;

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Override
    public Integer call() {
        OutboxInspection inspection = inspection(database.dataSource(environment(), false), checkedNames());
        DiagnosedOverview overview = DiagnosedOverview.read(inspection, Map.of());
        List<ConsumerPause> pauses = inspection.pausedConsumers();
        GapReport gaps = new GapReport(inspection.consumerGaps());
        if (isJson()) {
            JsonArrayBuilder channels = jsonp().createArrayBuilder();
            overview.rows()
                    .forEach(row -> channels.add(
                            json(row.status()).add("cause", row.cause()).add("shownState", row.shownState())));
            JsonArrayBuilder paused = jsonp().createArrayBuilder();
            pauses.forEach(pause -> paused.add(json(pause)));
            out().println(jsonp().createObjectBuilder()
                    .add("at", overview.at().toString())
                    .add("channels", channels)
                    .add("pausedConsumers", paused)
                    .add("consumerGaps", gaps.json())
                    .add("notices", jsonp().createArrayBuilder(overview.notices()))
                    .build());
            return 0;
        }
        if (overview.rows().isEmpty()) {
            out().println("No channels: no relay has started on these tables.");
        } else {
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of(
                    "CHANNEL",
                    "CONSUMER",
                    "STATE",
                    "PENDING",
                    "WAITING",
                    "QUARANTINED",
                    "BLOCKED",
                    "OLDEST PENDING",
                    "REASON"));
            SortedMap<String, ChannelStatus> byName = new TreeMap<>();
            overview.rows().forEach(each -> byName.put(each.status().name(), each.status()));
            overview.rows().stream()
                    .map(each -> row(each, byName))
                    .sorted(Comparator.comparing(row -> row.get(0)))
                    .forEach(rows::add);
            new TableReport(out()).table(rows);
            overview.rows().forEach(this::suggestCommands);
        }
        pauses.forEach(pause -> out().println(Texts.cell(describe(pause), Integer.MAX_VALUE)));
        gaps.print(out());
        overview.notices().forEach(notice -> out().println(Texts.cell(notice, Integer.MAX_VALUE)));
        return 0;
    }

    private void suggestCommands(DiagnosedOverview.Row row) {
        String name = row.status().name();
        String subject = ParkingChannel.parse(name)
                .map(parked -> parked.consumer() + " on " + parked.channel())
                .orElse(name);
        for (DiagnosedOverview.Suggestion each : row.suggestions()) {
            String detail = each.when() != null ? each.when() : EventWords.title(requireNonNull(row.event()));
            tell(Texts.cell("For " + subject + ", " + detail, LONGEST_CELL) + ": " + each.command() + tableOptions());
        }
    }

    private static String describe(ConsumerPause pause) {
        return "The consumer '" + pause.consumer() + "' of the channel '" + pause.channel() + "' was paused at "
                + pause.since().truncatedTo(ChronoUnit.SECONDS) + " by " + pause.actor() + ": " + pause.reason();
    }

    static OutboxInspection inspection(DataSource source, TableNames names) {
        return open(source, names).inspectAs("outboxctl");
    }

    /** Checks the tables. If they are missing, the error names the schemas that have them. */
    static OperationsDatabase open(DataSource source, TableNames names) {
        Schema schema = new Schema(source, Schema.Mode.VALIDATE, names);
        OtherSchemas.namedOnFailure(source, names, schema::dialect);
        return new OperationsDatabase(source, schema);
    }

    /** A consumer's parked events stand under the channel that they came from, and count for it too, as in the console. */
    private static List<String> row(DiagnosedOverview.Row row, SortedMap<String, ChannelStatus> all) {
        ChannelStatus channel = row.status();
        List<ChannelStatus> counted = new ArrayList<>(ParkingChannel.allOf(all, channel.name()));
        counted.add(channel);
        ChannelCounts counts = ChannelCounts.of(channel.name(), counted);
        Optional<ParkingChannel> parked = ParkingChannel.parse(channel.name());
        return Stream.of(
                        parked.map(ParkingChannel::channel).orElse(channel.name()),
                        parked.map(ParkingChannel::consumer).orElse(""),
                        row.shownState(),
                        counts.pending(),
                        counts.waiting(),
                        counts.quarantined(),
                        counts.blocked(),
                        channel.lag().toSeconds() + " s",
                        channel.reason())
                .map(value -> Texts.cell(value.toString(), LONGEST_CELL))
                .toList();
    }

    private static JsonObjectBuilder json(ChannelStatus channel) {
        return jsonp().createObjectBuilder()
                .add("name", channel.name())
                .add("state", Names.of(channel.state()))
                .add("reason", channel.reason())
                .add("pending", json(channel.pending()))
                .add("waiting", json(channel.waiting()))
                .add("quarantined", json(channel.quarantined()))
                .add("blocked", json(channel.blocked()))
                .add("lagSeconds", channel.lag().toSeconds())
                .add(
                        "oldest",
                        channel.oldest()
                                .<JsonValue>map(event -> JsonReport.event(event).build())
                                .orElse(JsonValue.NULL));
    }

    private static JsonObjectBuilder json(ConsumerPause pause) {
        return jsonp().createObjectBuilder()
                .add("channel", pause.channel())
                .add("consumer", pause.consumer())
                .add("since", pause.since().toString())
                .add("actor", pause.actor())
                .add("reason", pause.reason());
    }

    private static JsonObjectBuilder json(Count count) {
        return jsonp().createObjectBuilder().add("value", count.value()).add("capped", count.capped());
    }
}
