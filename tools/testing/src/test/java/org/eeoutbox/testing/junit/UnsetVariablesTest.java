package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    void isRefused(String key) {
        assertThatThrownBy(() -> start(Map.of(key, "${STAGE}")))
                .hasStackTraceContaining("'" + key + "' refers to ${STAGE}");
    }

    /** The module's configuration has such a variable for the channel {@code invoices}. */
    @Test
    void aTestNeedsNoVariableOfAConnector() {
        assertThatCode(() -> start(Map.of("outbox.channels", "invoices", "outbox.table.schema", "${STAGE:}")))
                .doesNotThrowAnyException();
    }

    private void start(Map<String, String> settings) throws Exception {
        container.start(Deployment.of(UnsetVariablesTest.class), settings);
    }
}
