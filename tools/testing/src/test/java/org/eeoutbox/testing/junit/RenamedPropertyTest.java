package org.eeoutbox.testing.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Releases.RenamedField.class)
@Tag("smoke")
class RenamedPropertyTest {

    @Test
    void isLoggedOnceWithBothNamesAndNoValue(TestOutbox outbox) {
        try (KitLog log = new KitLog()) {
            outbox.receive("orders", "order.placed", "{\"id\":\"ann\",\"amount\":1,\"note\":\"x\"}");
            outbox.receive("orders", "order.placed", "{\"id\":\"ann\"}");
            assertThat(log.lines("OUTBOX-353")).isEmpty();

            outbox.receive("orders", "order.placed", "{\"id\":\"alice\",\"total\":4200.5}");
            outbox.receive("orders", "order.placed", "{\"total\":4200.5}");
            assertThat(log.lines("OUTBOX-353"))
                    .singleElement()
                    .asString()
                    .contains("'order.placed' lacks 'amount'", "has 'total'", "Upcaster")
                    .doesNotContain("4200.5", "alice");
        }
    }

    @Test
    void noNameOfAnEncryptedPayloadIsLogged(TestOutbox outbox) {
        AesGcmProtector protector =
                AesGcmProtector.of(ConfigProvider.getConfig()).orElseThrow();
        try (KitLog log = new KitLog()) {
            outbox.receive(OutboxMessage.about("order", "1")
                    .channel("orders")
                    .type("order.placed")
                    .contentType(protector.contentType())
                    .payload(protector.protect("{\"id\":\"1\",\"diabetes\":true}".getBytes(UTF_8)))
                    .build());

            assertThat(log.lines("OUTBOX-353"))
                    .singleElement()
                    .asString()
                    .contains("lacks 'amount'", "names withheld")
                    .doesNotContain("diabetes");
        }
    }
}
