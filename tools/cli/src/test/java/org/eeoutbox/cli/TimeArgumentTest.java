package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

@Tag("smoke")
class TimeArgumentTest {

    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-31",
                " 2026-1-31\r",
                "2026/01/31",
                "20260131",
                "31.01.2026",
                "31/1/2026",
                "1/31/2026",
                "31 jan 2026",
                "31-JAN-2026",
                "January 31, 2026",
                "2026-01-31 UTC"
            })
    void aDateIsMidnightInUtc(String text) {
        assertThat(TimeArgument.parse(text, NOW).instant()).isEqualTo("2026-01-31T00:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-31T10:00:00",
                "2026-01-31t10:00z",
                "2026-01-31 10:00:00,000",
                "2026-01-31 11:00:00+01",
                "2026-01-31 5:00:00 -0500",
                "2026-01-31T15:30+05:30",
                "2026-01-31 11:00 UTC+1",
                "2026-01-31 11:00 europe/berlin",
                "2026-01-31T11:00+01:00[Europe/Berlin]",
                "20260131T100000Z",
                "Sat, 31 Jan 2026 10:00:00 GMT",
                "Jan 31, 2026, 10:00 AM",
                "1769853600",
                "1769853600000",
                "2h",
                "2 Hours ago",
                "now-120min",
                "-1h 60m",
                "PT2H"
            })
    void spellingsOfOneInstant(String text) {
        assertThat(TimeArgument.parse(text, NOW).instant()).isEqualTo("2026-01-31T10:00:00Z");
    }

    @Test
    void keepsFractionsAndKnowsNow() {
        assertThat(TimeArgument.parse("2026-01-31T12:00:00.000000001Z", NOW).instant())
                .isEqualTo(NOW.plusNanos(1));
        assertThat(TimeArgument.parse("NOW", NOW).instant()).isEqualTo(NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "01/02/2026, 2026-02-01 or 2026-01-02",
        "2026-10-25 02:30 Europe/Berlin, daylight saving",
        "2026-03-29 02:30 Europe/Berlin, daylight saving",
        "2026-01-31 10:00 CST, Examples",
        "2026-02-30, Examples",
        "26-01-31, Examples",
        "2026013110, Examples",
        "6M, Examples",
        "0, Examples",
        "99999999999999999w, Examples",
        "'', Examples"
    })
    void nothingIsGuessed(String text, String advice) {
        assertThatThrownBy(() -> TimeArgument.parse(text, NOW))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining(advice);
    }
}
