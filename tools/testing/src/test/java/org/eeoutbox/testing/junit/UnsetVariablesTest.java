package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An unset variable in one of the outbox's own keys. */
@Tag("smoke")
class UnsetVariablesTest {

    private final Container container = new Container();

    @AfterEach
    void stop() {
        container.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox.table.schema", "outbox.consumer.timeout", "outbox.inbox.billing.order"})
    void set4RefusesIt(String key) {
        assertThatThrownBy(() -> start(Map.of("outbox.defaults", "4", key, "${STAGE}")))
                .hasStackTraceContaining("'" + key + "' refers to ${STAGE}");
    }

    @Test
    void theOlderSetsLogItOnce() throws Exception {
        assertThat(start(Map.of("outbox.defaults", "3", "outbox.table.schema", "${STAGE}")))
                .singleElement()
                .asString()
                .contains("'outbox.table.schema' refers to ${STAGE}");
    }

    /** The module's configuration has such a variable for the channel {@code invoices}. */
    @Test
    void aTestNeedsNoVariableOfAConnector() throws Exception {
        assertThat(start(Map.of(
                        "outbox.defaults", "4", "outbox.channels", "invoices", "outbox.table.schema", "${STAGE:}")))
                .isEmpty();
    }

    private List<String> start(Map<String, String> settings) throws Exception {
        try (KitLog log = new KitLog()) {
            container.start(Deployment.of(UnsetVariablesTest.class), settings);
            return log.lines("OUTBOX-115");
        }
    }
}
