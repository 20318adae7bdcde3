package org.eeoutbox.simulation;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.operations.OutboxInspection;
import picocli.CommandLine;

/** What an operator sees at one moment: the status and the alerts. */
record OnCall(List<DiagnosedOverview.Row> troubled, List<ConsumerGap> gaps, List<AlertRules.Alert> alerts) {

    private static final Pattern WORD = Pattern.compile("(?:[^ ']|'[^']*')+");

    static OnCall look(Site site, List<ReleaseNode> nodes) {
        OutboxInspection inspection = site.inspection();
        return new OnCall(
                DiagnosedOverview.read(inspection, Map.of()).rows().stream()
                        .filter(row -> row.status().state() != State.OK)
                        .toList(),
                inspection.consumerGaps(),
                nodes.stream().flatMap(AlertRules::firingOn).distinct().toList());
    }

    boolean isQuiet() {
        return troubled.isEmpty() && alerts.stream().noneMatch(AlertRules.Alert::pages);
    }

    boolean isAlarmed() {
        return !(troubled.isEmpty() && gaps.isEmpty()) && !alerts.isEmpty();
    }

    boolean advisesFix() {
        return troubled.stream().anyMatch(row -> row.status().reason().matches(".*[Ff]ix the cause.*"));
    }

    /** The printed commands that change something once they are confirmed. */
    List<String> commands() {
        return Stream.concat(
                        troubled.stream()
                                .flatMap(row -> row.suggestions().stream())
                                .map(DiagnosedOverview.Suggestion::command),
                        gaps.stream().flatMap(gap -> gap.command().stream()))
                .filter(command -> command.endsWith(" --dry-run"))
                .toList();
    }

    /** Runs a printed command in earnest. */
    static void confirm(Site site, String command) {
        String confirmed = command.replace(" --dry-run", command.startsWith("outboxctl forget") ? "" : " --yes");
        String[] arguments = WORD.matcher(confirmed)
                .results()
                .skip(1)
                .map(word -> word.group().replace("'", ""))
                .toArray(String[]::new);
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        if (outboxctl(site).setOut(writer).setErr(writer).execute(arguments) > 1) {
            throw new IllegalStateException(confirmed + ": " + output);
        }
    }

    /** Its main method would end the JVM, and another process could not reach the database. */
    private static CommandLine outboxctl(Site site) {
        try (Connection connection = site.source().getConnection()) {
            Method factory = Outboxctl.class.getDeclaredMethod("commandLine", Map.class);
            factory.setAccessible(true);
            return (CommandLine) factory.invoke(
                    null, Map.of("OUTBOX_URL", connection.getMetaData().getURL()));
        } catch (ReflectiveOperationException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return "status "
                + Stream.concat(
                                troubled.stream()
                                        .map(row -> row.status().name() + ": "
                                                + row.status().reason()),
                                gaps.stream().map(ConsumerGap::explanation))
                        .toList()
                + ", alerts " + alerts;
    }
}
