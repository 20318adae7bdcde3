package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.eeoutbox.faults.Downstream.Call;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EndlessCallsTest {

    private static final Call CALL = new Call(Consumers.BILLING, "s-probe8", "key", true, false);

    private final Script script = new Script(1, "s-", true);

    @BeforeEach
    void begin() {
        script.endless().begin(List.of(CALL.account()));
    }

    @Test
    void onlyBillingsCallsForTheChosenAccountsHang() throws InterruptedException {
        assertThat(script.respond(CALL)).isEqualTo("hang");
        assertThat(script.respond(new Call(Consumers.SHIPPING, "s-probe8", "key", true, false)))
                .isEqualTo("succeed");
        assertThat(script.respond(new Call(Consumers.BILLING, "s-probe0", "other", true, false)))
                .isEqualTo("succeed");
    }

    @Test
    void aRunFailsIfNoInterruptCameFromTheTimeout() throws InterruptedException {
        script.interruptedAfter(Duration.ofSeconds(20));

        assertThat(script.respond(CALL)).isEqualTo("hang");
        assertThat(script.endless().verdict().counts()).endsWith("stalled=1 interrupted=1 timed-out=0");
    }

    @Test
    void aTimeoutEndsTheHangs() throws InterruptedException {
        script.interruptedAfter(Duration.ofMinutes(1));

        assertThat(script.respond(CALL)).isEqualTo("succeed");
        assertThat(script.endless().verdict().counts()).endsWith("stalled=0 interrupted=1 timed-out=1");
    }
}
