package org.eeoutbox.jpa.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderPolicyTest {

    @Test
    void rejectLateAcceptsGaps() {
        for (String spelling : List.of("reject-late", " Reject-Late ", "REJECT_LATE")) {
            assertThat(Arrival.values()).filteredOn(read(spelling)::rejects).containsExactly(Arrival.INVERSION);
            assertThat(Arrival.values()).filteredOn(read(spelling)::expects).containsExactly(Arrival.GAP);
        }
    }

    @Test
    void onlyRejectRejectsGaps() {
        assertThat(Arrival.values())
                .filteredOn(read("reject")::rejects)
                .containsExactly(Arrival.GAP, Arrival.INVERSION);
        assertThat(Arrival.values()).noneMatch(read("warn")::rejects).noneMatch(read("warn")::expects);
    }

    @Test
    void anUnknownPolicyIsReportedWithTheChoices() {
        assertThatThrownBy(() -> read("late")).hasMessageContaining("'reject-late'");
    }

    private static OrderPolicy read(String value) {
        return OrderPolicy.of(
                new SmallRyeConfigBuilder()
                        .withDefaultValue("outbox.inbox.billing.order", value)
                        .build(),
                "billing");
    }
}
