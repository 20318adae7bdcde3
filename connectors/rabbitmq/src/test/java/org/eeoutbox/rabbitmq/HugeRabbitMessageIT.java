package org.eeoutbox.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.lab.RabbitMqBroker;
import org.eeoutbox.lab.SmallHeapJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A message that exceeds the heap. Each attempt to receive it counts towards the queue's delivery limit. */
@Tag("full")
class HugeRabbitMessageIT {
    @Test
    void theChannelStopsAndLeavesItInTheQueue(@TempDir Path folder) throws Exception {
        try (RabbitMqBroker broker = RabbitMqBroker.startIn(null, "max_message_size = 100000000")) {
            Admin admin = new Admin(broker);
            admin.createQueue("orders", Map.of("x-queue-type", "quorum"));
            admin.run(channel -> {
                channel.confirmSelect();
                channel.basicPublish("", "orders", null, new byte[60_000_000]);
                await().atMost(Duration.ofMinutes(1)).until(channel::waitForConfirms);
            });

            try (SmallHeapJvm node = new SmallHeapJvm(folder, Receiver.class, broker.uri())) {
                assertThat(node.awaitOutput("status STOPPED")).containsPattern("status STOPPED: .*'orders'.*-Xmx");
            }

            assertThat(admin.drain("orders")).hasSize(1);
        }
    }

    public static final class Receiver {
        private Receiver() {}

        public static void main(String[] arguments) throws InterruptedException {
            Wiring wiring = new Wiring(arguments[0]);
            wiring.incoming("orders", "queue.name=orders", "queue.declare=false")
                    .forEach(Message::ack)
                    .run();
            SmallHeapJvm.printChanges(() -> {
                IncomingStatus status = wiring.status("orders");
                return "status " + status.state() + ": " + status.detail();
            });
        }
    }
}
