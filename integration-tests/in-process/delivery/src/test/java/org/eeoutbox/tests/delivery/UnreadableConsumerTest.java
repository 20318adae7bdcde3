package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class that JSON-B cannot read fails the deployment, unless the application accepts a warning, as this one does. */
@OutboxTest(
        beans = UnreadableConsumerTest.App.class,
        config = {
            "outbox.attempts.max=1",
            "outbox.payload.strict-consumers=false",
            "mp.messaging.incoming.orders.connector=smallrye-kafka"
        })
@Tag("full")
public class UnreadableConsumerTest {

    public static class App {
        public record Order(String id, String item) {}

        public record Wrapper<T>(String owner, T data) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            public void wrapper(Wrapper<Order> event) {
                Effects.add(event.toString());
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void aTypeVariableIsNamedAsTheCause() {
        Effects.create();
        Envelope record = new Envelope(
                RecordMetadata.ofKafka(new Coordinates("shop", 0, 0, 0), "key", List.of()),
                "{\"owner\":\"ann\",\"data\":{\"id\":\"42\",\"item\":\"tea\"}}".getBytes(UTF_8));

        try (Nodes nodes = new Nodes(beans)) {
            nodes.start().receive("orders", List.of(record));
            List<String> errors = eventually()
                    .until(() -> Effects.strings("SELECT error FROM outbox_quarantine"), found -> !found.isEmpty());

            assertThat(errors.getFirst())
                    .contains("Wrapper", "type variable", "outbox-jackson")
                    .doesNotContain("constructor");
        }
    }
}
