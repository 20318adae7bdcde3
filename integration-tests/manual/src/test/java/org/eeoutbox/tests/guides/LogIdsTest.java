package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the ids and levels of the manual's table of log messages from the published modules' sources. The meanings are
 * written in the table, and kept. It reads sources because many messages are string literals, which reflection cannot list.
 */
class LogIdsTest {

    private static final Path PAGE = Guide.CHECKOUT.resolve("docs/reference/log-ids.md");
    private static final String UPDATE = "updateLogIds";
    private static final List<String> MODULES = List.of(
            "connectors",
            "extensions",
            "outbox-api",
            "outbox-ejb-relay",
            "outbox-jpa",
            "outbox-ra",
            "starters",
            "tools");

    private static final String HEADER = "| id | level | meaning |\n|---|---|---|\n";
    private static final Pattern TABLE = Pattern.compile(Pattern.quote(HEADER) + "(?:\\|.*\n)*+");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| OUTBOX-(\\d+) \\|([^|]*)\\|(.*)\\|$");

    /** A message that is built in one place and logged in another; its level stays as the table has it. */
    private static final Pattern WITHOUT_LEVEL = Pattern.compile("\"OUTBOX-(\\d{3}) ");

    /** A {@code LogMessage}'s definition, and a call of a logger. */
    private static final List<Pattern> WITH_LEVEL = List.of(
            Pattern.compile("\\b(?<id>\\d{3}),\\s*(?:System\\.Logger\\.)?Level\\.(?<level>[A-Z]+)"),
            Pattern.compile("Level\\.(?<level>[A-Z]+),\\s*(?:\"OUTBOX-)?(?<id>\\d{3})\\b"));

    @Test
    void theTableHasTheIdsAndLevelsOfTheCode() throws IOException {
        String generated = render(Files.readString(PAGE), levels(sources()));
        if (Boolean.getBoolean(UPDATE)) {
            Files.writeString(PAGE, generated);
        }

        assertThat(Files.readAllLines(PAGE))
                .as("%s; run this test with -D%s to rewrite its table of log ids", PAGE, UPDATE)
                .containsExactlyElementsOf(generated.lines().toList());
        assertThat(generated.lines().filter(ROW.asMatchPredicate()))
                .isNotEmpty()
                .filteredOn(row -> row.contains("|  |"))
                .as("rows that still need a level or a meaning")
                .isEmpty();
    }

    @Test
    void rewritingAddsRemovesSortsAndCorrectsRowsAndKeepsTheMeanings() {
        String source = """
                STARTED(200, Level.INFO, "Started.");
                LOG.log(
                        System.Logger.Level.ERROR,
                        "OUTBOX-101 Rejected.");
                log(Level.WARNING, 301, arrival);
                warnOnce("OUTBOX-123 Kept.");
                fail("See OUTBOX-999 in the log.");
                """;
        String rows = """
                | OUTBOX-200 | INFO | started |
                | OUTBOX-101 | WARNING | costs $1 |
                | OUTBOX-102 | INFO | gone |
                | OUTBOX-123 | WARNING | kept |
                """;

        assertThat(render(HEADER + rows + "\nAfter\n", levels(List.of(source)))).isEqualTo(HEADER + """
                | OUTBOX-101 | ERROR | costs $1 |
                | OUTBOX-123 | WARNING | kept |
                | OUTBOX-200 | INFO | started |
                | OUTBOX-301 | WARNING |  |

                After
                """);
    }

    @Test
    void anIdHasOneLevel() {
        assertThatThrownBy(() -> levels(List.of("A(200, Level.INFO, a)", "B(200, Level.ERROR, b)")))
                .hasMessageContaining("OUTBOX-200");
    }

    private static List<String> sources() throws IOException {
        List<String> sources = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Guide.CHECKOUT.resolve(module))) {
                for (Path file : files.filter(each -> each.toString().matches(".*/src/main/java/.*[.]java"))
                        .toList()) {
                    sources.add(Files.readString(file));
                }
            }
        }
        return sources;
    }

    /** Maps each id to its level, which is empty if the source does not show it. */
    private static SortedMap<String, String> levels(List<String> sources) {
        SortedMap<String, String> levels = new TreeMap<>();
        for (String source : sources) {
            WITHOUT_LEVEL.matcher(source).results().forEach(message -> levels.putIfAbsent(message.group(1), ""));
            for (Pattern pattern : WITH_LEVEL) {
                Matcher message = pattern.matcher(source);
                while (message.find()) {
                    String id = message.group("id");
                    String level = message.group("level");
                    assertThat(levels.put(id, level))
                            .as("another level of OUTBOX-%s", id)
                            .isIn(null, "", level);
                }
            }
        }
        return levels;
    }

    private static String render(String page, SortedMap<String, String> levels) {
        Map<String, String> documentedLevels = new HashMap<>();
        Map<String, String> meanings = new HashMap<>();
        ROW.matcher(page).results().forEach(row -> {
            documentedLevels.put(row.group(1), row.group(2).strip());
            meanings.put(row.group(1), row.group(3).strip());
        });
        StringBuilder table = new StringBuilder(HEADER);
        levels.forEach((id, level) -> table.append("| OUTBOX-%s | %s | %s |\n"
                .formatted(
                        id,
                        level.isEmpty() ? documentedLevels.getOrDefault(id, "") : level,
                        meanings.getOrDefault(id, ""))));
        Matcher old = TABLE.matcher(page);
        assertThat(old.find()).as("the page has the table of log ids").isTrue();
        return old.replaceFirst(Matcher.quoteReplacement(table.toString()));
    }
}
