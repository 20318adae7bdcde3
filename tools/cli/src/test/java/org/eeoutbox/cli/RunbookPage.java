package org.eeoutbox.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Markdown.Sample;

/** The runbook's commands: everything in a code block other than output, and every code span of more than one word. */
final class RunbookPage {

    private static final Pattern STATEMENT_END = Pattern.compile("(?<=;)");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    private RunbookPage() {}

    /** Omits sections without commands. */
    static Map<String, List<String>> commandsByHeading() {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        for (Sample sample : Markdown.page("docs/operations/runbook.md").samples()) {
            commands(sample)
                    .map(String::strip)
                    .filter(command -> !command.isEmpty())
                    .forEach(command -> sections.computeIfAbsent(sample.heading(), heading -> new ArrayList<>())
                            .add(command));
        }
        return sections;
    }

    private static Stream<String> commands(Sample code) {
        if (!code.fenced()) {
            return Stream.of(code.text()).filter(span -> words(span).count() > 1);
        }
        if (code.language().equals("text")) {
            return Stream.empty();
        }
        return code.language().equals("sql")
                ? STATEMENT_END.splitAsStream(code.text())
                : code.text().lines();
    }

    /** Splits at white space outside single quotes. */
    static Stream<String> words(String command) {
        return WORD.matcher(command).results().map(word -> word.group(1) == null ? word.group() : word.group(1));
    }
}
