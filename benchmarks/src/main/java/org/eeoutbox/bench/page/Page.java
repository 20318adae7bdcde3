package org.eeoutbox.bench.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.report.RecordFile;
import org.eeoutbox.bench.report.Report;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** Puts the figures of a recorded run into benchmarks/results.md, each part between its markers. */
@Command(name = "page", header = "Regenerates benchmarks/results.md and its chart from benchmarks/recorded.json.")
@NullMarked
public final class Page implements Subcommand {

    private static final Pattern PART =
            Pattern.compile("(<!-- ([\\w@.]+)(?:\\[(\\S+)])?(?:: ([^\n]+))? -->\n).*?(<!-- end -->)", Pattern.DOTALL);

    @Override
    public Integer call() throws IOException {
        Path page = Path.of("benchmarks/results.md");
        Report report = RecordFile.in(Path.of("benchmarks")).figures();
        Files.writeString(page, render(Files.readString(page), report));
        Files.writeString(page.resolveSibling("results.svg"), Chart.svg(report));
        return 0;
    }

    static String render(String page, Report report) {
        return PART.matcher(page)
                .replaceAll(part -> Matcher.quoteReplacement(
                        part.group(1) + "\n" + content(part, report).strip() + "\n\n" + part.group(5)));
    }

    /** A marker is {@code name}, {@code name: column; column}, or {@code name[text]: column} to select rows too. */
    private static String content(MatchResult marker, Report report) {
        String name = marker.group(2);
        String rows = marker.group(3);
        String selection = marker.group(4);
        if (selection == null) {
            return report.part(name);
        }
        List<String> columns = List.of(selection.split("; ", -1));
        return rows == null
                ? report.part(name, columns)
                : report.table(name).withRows(rows).markdown(columns);
    }
}
