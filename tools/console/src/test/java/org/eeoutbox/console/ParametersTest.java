package org.eeoutbox.console;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.eeoutbox.operations.AggregateKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("smoke")
class ParametersTest {

    private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");

    private static Parameters one(String name, String value) {
        return new Parameters(Map.of(name, value));
    }

    private static String ids(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new UUID(0, i).toString())
                .collect(joining(","));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1000})
    void aSelectionAndAPageHoldFromOneToAThousandEvents(int count) {
        assertThat(one("ids", ids(count)).ids()).hasSize(count);
        assertThat(one("limit", Integer.toString(count)).limit()).isEqualTo(count);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1001})
    void otherSizesAreRefused(int count) {
        assertThatThrownBy(() -> one("ids", ids(count)).ids()).hasMessage("Select from 1 to 1000 events.");
        assertThatThrownBy(() -> one("limit", Integer.toString(count)).limit())
                .hasMessage("'limit' must be from 1 to 1000.");
    }

    @Test
    void anEventThatIsSelectedTwiceCountsOnce() {
        String array = "[\"" + ID + "\", \"123E4567E89B12D3A456426614174000\", \"urn:uuid:" + ID + "\"]";

        assertThat(one("ids", array).ids()).containsExactly(ID);
    }

    @Test
    void oneInvalidIdRefusesTheWholeSelection() {
        assertThatThrownBy(() -> one("ids", ID + " 42").ids()).hasMessage("'ids' must be a list of events' UUIDs.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-03-01", "2026-03-01 00:00", "2026-03-01 00:00:00 utc", "2026-03-01T01:00:00+01:00"})
    void aTimeIsInUtcUnlessItHasAnOffset(String text) {
        assertThat(one("from", text).time("from")).contains(Instant.parse("2026-03-01T00:00:00Z"));
    }

    @Test
    void aTenantSelectsItsOwnAggregate() {
        Parameters order = new Parameters(Map.of("channel", "orders", "aggregateType", "order", "aggregateId", "42"));

        assertThat(order.with("tenant", "").aggregate()).isEqualTo(new AggregateKey("orders", "order", "42"));
        assertThat(order.with("tenant", "acme").aggregate())
                .isEqualTo(AggregateKey.ofTenant("acme", "orders", "order", "42"));
    }
}
