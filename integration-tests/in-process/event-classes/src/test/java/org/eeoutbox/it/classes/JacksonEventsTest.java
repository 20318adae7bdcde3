package org.eeoutbox.it.classes;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.it.classes.LombokEvents.Bean;
import org.eeoutbox.it.classes.LombokEvents.Built;
import org.eeoutbox.it.classes.LombokEvents.Fluent;
import org.eeoutbox.it.classes.LombokEvents.FluentBuilt;
import org.eeoutbox.it.classes.LombokEvents.Mixed;
import org.eeoutbox.it.classes.LombokEvents.Partial;
import org.eeoutbox.it.classes.LombokEvents.WithoutCreator;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = {LombokEvents.class, KotlinRecord.class, KotlinData.class, KotlinSingle.class})
class JacksonEventsTest extends EventClassFixture {

    private static final String BODY = "{\"orderId\":\"1\",\"total\":10}";

    @Test
    void eventsArriveEqualOrTheDeploymentNamesTheFix(TestOutbox outbox) {
        Fluent fluent = new Fluent().orderId("1").total(TEN);
        FluentBuilt fluentBuilt = FluentBuilt.builder().orderId("1").total(TEN).build();
        Built built = Built.builder().orderId("1").item("tea").build();

        for (Object event : new Object[] {new Bean("1", TEN), fluent, fluentBuilt, new KotlinRecord("1", TEN)}) {
            assertThat(publish(outbox, event)).isEqualTo(BODY);
            assertThat(outbox.published(event.getClass())).singleElement().isEqualTo(event);
        }
        assertThat(publish(outbox, built)).isEqualTo("{\"orderId\":\"1\",\"items\":[\"tea\"]}");
        assertThat(outbox.published(Built.class)).containsExactly(built);
        assertThat(publish(outbox, new WithoutCreator("1", TEN))).isEqualTo(BODY);

        assertThat(WARNINGS)
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning).contains("WithoutCreator", "@Jacksonized"),
                        warning -> assertThat(warning)
                                .contains("KotlinData", "jackson-module-kotlin")
                                .doesNotContain("record"),
                        warning -> assertThat(warning).contains("KotlinSingle", "jackson-module-kotlin"));
    }

    @Test
    void omittedStateIsRejectedOrReportedByName(TestOutbox outbox) {
        WARNINGS.clear();
        Mixed mixed = new Mixed();
        mixed.setOrderId("1");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> publish(outbox, mixed))
                    .isInstanceOf(OutboxPayloadException.class)
                    .hasMessageContainingAll("[discount]", "Mixed", "outbox.payload.strict");
        }
        assertThat(outbox.committed()).isEmpty();

        assertThat(publish(outbox, new Partial("1", true))).isEqualTo("{\"orderId\":\"1\"}");
        assertThat(WARNINGS).singleElement().asString().contains("Partial.urgent");
    }
}
