package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.sql.DataSource;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints what {@link Doctor} finds. */
@NullMarked
@Command(name = "doctor", description = "Check the database and suggest fixes. Exits with 1 on a warning or error.")
final class DoctorCommand extends BaseCommand {

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            description = "The privileges this user needs: operator (default), application, relay or eraser.")
    private List<PrivilegeCheck.Role> roles = new ArrayList<>(List.of(PrivilegeCheck.Role.OPERATOR));

    @Option(
            names = "--older-than",
            paramLabel = "DURATION",
            description = "Report transactions open for at least this long. Default: 5m.")
    private String olderThan = "5m";

    @Override
    public Integer call() throws SQLException {
        Duration age = age();
        TableNames names = checkedNames();
        DataSource source = database.dataSource(environment(), false);
        Map<String, List<Finding>> results;
        try (Connection connection = source.getConnection()) {
            results = new Doctor(connection, names)
                    .examine(
                            roles,
                            age,
                            () -> DiagnosedOverview.read(StatusCommand.inspection(source, names), Map.of()));
        }
        boolean healthy = results.values().stream()
                .flatMap(List::stream)
                .map(Finding::severity)
                .noneMatch(severity -> severity == Finding.Severity.ERROR || severity == Finding.Severity.WARNING);
        if (isJson()) {
            out().println(json(results).add("healthy", healthy).build());
        } else {
            results.forEach(this::print);
        }
        return healthy ? 0 : Outboxctl.NOT_DONE;
    }

    private Duration age() {
        try {
            Duration age = Quantities.duration(olderThan);
            if (age.isNegative()) {
                throw bad("--older-than must not be negative");
            }
            return age;
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
            throw bad("--older-than takes a duration such as 30s or 5m, not '" + olderThan + "'");
        }
    }

    private void print(String check, List<Finding> findings) {
        if (findings.isEmpty()) {
            line("ok", check);
        }
        for (Finding finding : findings) {
            line(Names.of(finding.severity()), check + ": " + Texts.cell(finding.problem(), Integer.MAX_VALUE));
            Texts.lines("Fix: " + finding.fix()).lines().forEach(text -> line("", text));
        }
    }

    private void line(String label, String text) {
        out().printf(Locale.ROOT, "%-9s%s%n", label, text);
    }

    private static JsonObjectBuilder json(Map<String, List<Finding>> results) {
        JsonArrayBuilder all = jsonp().createArrayBuilder();
        results.forEach((check, findings) -> findings.forEach(finding -> all.add(jsonp().createObjectBuilder()
                .add("check", check)
                .add("severity", Names.of(finding.severity()))
                .add("problem", finding.problem())
                .add("fix", finding.fix()))));
        return jsonp().createObjectBuilder()
                .add("checks", jsonp().createArrayBuilder(results.keySet()))
                .add("findings", all);
    }
}
