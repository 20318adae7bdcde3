package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the figures of a recorded run into benchmarks/results.md, each part between its markers. */
final class Page {

    private static final Pattern PART =
            Pattern.compile("(<!-- (\\w+)(?:: ([^\n]+))? -->\n).*?(<!-- end -->)", Pattern.DOTALL);

    private Page() {}

    /** Takes the record of a full run and the page. */
    public static void main(String[] arguments) throws IOException {
        Path page = Path.of(arguments[1]);
        Report report = figures(Path.of(arguments[0]));
        Files.writeString(page, render(Files.readString(page), report));
        Files.writeString(page.resolveSibling("results.svg"), Chart.svg(report));
    }

    /** The headlines are measured more often than the full comparison, so their record's tables replace its own. */
    static Report figures(Path fullRun) throws IOException {
        Report report = Report.read(fullRun);
        report.takeTablesOf(Report.read(fullRun.resolveSibling("recorded-headlines.json")));
        return report;
    }

    static String render(String page, Report report) {
        return PART.matcher(page)
                .replaceAll(part -> Matcher.quoteReplacement(
                        part.group(1) + "\n" + content(part, report).strip() + "\n\n" + part.group(4)));
    }

    /** A marker is {@code name}, or {@code name: column; column} to select columns. */
    private static String content(MatchResult marker, Report report) {
        String name = marker.group(2);
        String selection = marker.group(3);
        return selection == null ? report.part(name) : report.part(name, List.of(selection.split("; ", -1)));
    }
}
