package org.eeoutbox.relay.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.junit.jupiter.api.Test;

class DueTimeTest {

    /** The metrics and the node's report ask for it, for all of the node's consumers at once. */
    @Test
    void aMalformedTimeIsUnknown() {
        assertThat(DueTime.of(EventMetadata.of(Map.of("time", "yesterday"), Map.of())))
                .isEmpty();
        assertThat(DueTime.of(EventMetadata.of(Map.of("time", "1970-01-01T00:00:00Z"), Map.of())))
                .contains(Instant.EPOCH);
    }
}
