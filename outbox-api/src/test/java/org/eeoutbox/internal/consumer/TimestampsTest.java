package org.eeoutbox.internal.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimestampsTest {

    @Test
    void readsWhatTheJdkReads() {
        for (String text : List.of(
                "2027-01-15T10:20:30Z",
                "2027-01-15T10:20:30.5Z",
                "2028-02-29T23:59:59.001002Z",
                "0001-01-01T00:00:00.123456789Z",
                "2027-01-15T10:20Z",
                "2027-01-15t10:20:30z",
                "2027-01-15T10:20:30.5+02:00")) {
            assertThat(Timestamps.parse(text))
                    .isEqualTo(OffsetDateTime.parse(text).toInstant());
        }
    }

    @Test
    void rejectsWhatTheJdkRejects() {
        for (String text : List.of(
                "",
                "Z",
                "2027-02-29T10:20:30Z",
                "2027-01-15T24:00:00Z",
                "2027-01-15T10:20:30",
                "2027-01-15 10:20:30Z",
                "2027-01-15T10:2x:30Z",
                "2027-01-15T10:20:30.1234567891Z")) {
            assertThatExceptionOfType(DateTimeParseException.class).isThrownBy(() -> Timestamps.parse(text));
        }
    }
}
