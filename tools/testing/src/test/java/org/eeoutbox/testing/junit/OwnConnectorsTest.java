package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without Reactive Messaging, the outbox also calls the methods that take text from its own connectors. */
@OutboxTest(
        beans = {Shop.class, OwnConnectorsTest.Notes.class},
        config = "mp.messaging.incoming.notes.connector=outbox-jms")
@Tag("smoke")
class OwnConnectorsTest {

    @ApplicationScoped
    public static class Notes {
        private final List<String> texts = new CopyOnWriteArrayList<>();

        @Incoming("notes")
        public void on(String text) {
            texts.add(text);
        }

        List<String> texts() {
            return texts;
        }
    }

    @Inject
    Notes notes;

    @Test
    void aConsumerOfTextReceives(TestOutbox outbox) {
        outbox.receive("notes", "noted", "\"tea\"");

        assertThat(notes.texts()).containsExactly("\"tea\"");
    }

    /** The setting would fail the deployment of a typed consumer. */
    @Nested
    @OutboxTest(config = "outbox.consumer.notes.concurrency=many")
    class WhereOnlyReactiveMessagingWouldDo {
        @Test
        void theApplicationStillDeploys(TestOutbox outbox) {
            assertThatThrownBy(() -> outbox.receive("notes", "noted", "1")).hasMessageContaining("[orders, payments]");
        }
    }
}
