package org.eeoutbox.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The runbook's commands: everything in a code block other than output, and every code span of more than one word. */
final class RunbookPage {

    private static final Pattern HEADING = Pattern.compile("(?m)^#+ ");
    private static final Pattern CODE = Pattern.compile("(?s)```(\\w*)\\R(.*?)```|`([^`]+)`");
    private static final Pattern STATEMENT_END = Pattern.compile("(?<=;)");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    private RunbookPage() {}

    /** Omits sections without commands. */
    static Map<String, List<String>> commandsByHeading() throws IOException {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        for (String section : HEADING.split(Files.readString(Path.of("../../docs/operations/runbook.md")), -1)) {
            List<String> commands = CODE.matcher(section)
                    .results()
                    .flatMap(RunbookPage::commands)
                    .map(String::strip)
                    .filter(command -> !command.isEmpty())
                    .toList();
            if (!commands.isEmpty()) {
                sections.put(section.lines().findFirst().orElseThrow(), commands);
            }
        }
        return sections;
    }

    private static Stream<String> commands(MatchResult code) {
        if (code.group(3) != null) {
            return Stream.of(code.group(3)).filter(span -> words(span).count() > 1);
        }
        if (code.group(1).equals("text")) {
            return Stream.empty();
        }
        return code.group(1).equals("sql")
                ? STATEMENT_END.splitAsStream(code.group(2))
                : code.group(2).lines();
    }

    /** Splits at white space outside single quotes. */
    static Stream<String> words(String command) {
        return WORD.matcher(command).results().map(word -> word.group(1) == null ? word.group() : word.group(1));
    }
}
