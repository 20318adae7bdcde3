package org.eeoutbox.jpa.payload;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.bind.annotation.JsonbProperty;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TruncationSearchTest {

    private static final String ODD = "a.\\E\"\uD83D\uDE00";
    private static final Map<String, Integer> DIGITS = Map.of("n", 9, "count", 9, "account", 18, ODD, 18);

    private static final List<String> NAMES = List.of("n", "count", "account", ODD, "counts", "other", "");
    private static final List<String> QUOTES = List.of("\"", "\"", "\"", "\"", "\\\"", "");
    private static final List<String> COLONS = List.of(":", ":", " : ", "\n:\t", ",", "");
    private static final List<String> VALUES = List.of(
            "",
            "0",
            "-",
            "-7",
            "null",
            "nul",
            "1.5",
            "1e3",
            "1E3",
            "\"1\"",
            "[1]",
            "999999999",
            "-2147483649",
            "999999999999999999",
            "9999999999999999999");

    public record Counts(
            int n,
            List<Integer> count,
            long account,
            @JsonbProperty(ODD) long odd,
            String other) {}

    @Test
    void theScanFindsWhatARegexOfAllNamesFinds() {
        Pattern alternation = Pattern.compile(DIGITS.entrySet().stream()
                .map(each -> Pattern.quote(each.getKey()) + "\"\\s*:\\s*+(?!null|-?\\d{1," + each.getValue()
                        + "}+(?![\\d.eE]))")
                .collect(joining("|", "\"(?:", ")")));
        ReadPlan plan = new ReadPlan(Counts.class);
        Random random = new Random(1);
        int suspects = 0;
        for (int i = 0; i < 20_000; i++) {
            String text = text(random);
            boolean found = TruncationSearch.isNeeded(text, plan.safeDigits);
            assertThat(found).as("%s", text).isEqualTo(alternation.matcher(text).find());
            suspects += found ? 1 : 0;
        }
        assertThat(suspects).isBetween(2_000, 18_000);
    }

    /** Properties that are often malformed. */
    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(6); left > 0; left--) {
            for (List<String> choices : List.of(QUOTES, NAMES, QUOTES, COLONS, VALUES, List.of(",", "}", ""))) {
                text.append(choices.get(random.nextInt(choices.size())));
            }
        }
        return text.toString();
    }
}
