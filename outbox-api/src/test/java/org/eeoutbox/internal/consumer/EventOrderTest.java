package org.eeoutbox.internal.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventOrderTest {

    private static final String PARKED = "ce.source=/shop ce.channel=orders ce.aggregatetype=order ce.subject=7"
            + " ce.sequence=10 ce.time=2026-01-01T12:00:00Z outbox.topic=orders outbox.partition=0 outbox.offset=100"
            + " outbox.timestamp=5000";

    /** A later value replaces an earlier one, and an empty one removes it. */
    private static EventOrder event(String headers) {
        Map<String, String> map = new HashMap<>();
        for (String header : headers.split(" ", -1)) {
            String[] parts = header.split("=", -1);
            map.compute(parts[0], (name, earlier) -> parts[1].isEmpty() ? null : parts[1]);
        }
        return new EventOrder(map);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a redelivery                  | ce.sequence=9 outbox.offset=99                                   | true  | true
            the same record               | ce.sequence=10                                                   | false | false
            a late first arrival          | ce.sequence=9 outbox.offset=101                                  | true  | false
            a recreated topic             | ce.sequence=11 outbox.offset=0                                   | false | false
            another partition             | ce.sequence=9 outbox.partition=1                                 | true  | true
            a broker without offsets      | ce.sequence=9 outbox.offset= outbox.timestamp=                   | true  | true
            a restarted counter           | ce.sequence=1 outbox.offset= outbox.timestamp= ce.time=2026-01-01T12:00:00-01:00 | true | false
            overlapping transactions      | ce.sequence=9 outbox.offset= ce.time=2026-01-01T12:00:01Z        | true  | true
            inverted timestamps           | ce.sequence=9 outbox.offset=99 outbox.timestamp=5005             | true  | true
            an unreadable time            | ce.sequence=9 outbox.offset= outbox.timestamp= ce.time=noon      | true  | true
            another source                | ce.sequence=9 outbox.offset= ce.source=/other                    | false | false
            another channel               | ce.sequence=9 outbox.offset= ce.channel=other                    | false | false
            another subject under one key | ce.sequence=9 outbox.offset= ce.subject=8                        | false | false
            another type of aggregate     | ce.sequence=9 outbox.offset= ce.aggregatetype=other              | false | false
            a foreign redelivery          | ce.sequence= outbox.offset=99                                    | false | true
            foreign, in a recreated topic | ce.sequence= outbox.offset=0 outbox.timestamp=5001               | false | false
            foreign, in another topic     | ce.sequence= outbox.offset=0 outbox.topic=other                  | false | false
            a damaged offset              | ce.sequence= outbox.offset=x                                     | false | false
            """)
    void anEventIsComparedWithAParkedOne(String name, String differences, boolean precedes, boolean arrivedBefore) {
        EventOrder event = event(PARKED + " " + differences);

        assertThat(event.precedes(event(PARKED))).isEqualTo(precedes);
        assertThat(event.arrivedBefore(event(PARKED))).isEqualTo(arrivedBefore);
    }
}
