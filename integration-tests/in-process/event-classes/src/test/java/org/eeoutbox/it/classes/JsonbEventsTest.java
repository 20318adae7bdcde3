package org.eeoutbox.it.classes;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.eeoutbox.it.classes.LombokEvents.Bean;
import org.eeoutbox.it.classes.LombokEvents.Mixed;
import org.eeoutbox.it.classes.LombokEvents.WithoutCreator;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest(
        exclude = JacksonPayloads.class,
        beans = {Bean.class, WithoutCreator.class, KotlinRecord.class, KotlinSingle.class})
class JsonbEventsTest extends EventClassFixture {

    @Test
    void eventsArriveEqualOrAreNamed(TestOutbox outbox) {
        for (Object event : new Object[] {new Bean("1", TEN), new KotlinRecord("1", TEN)}) {
            assertThat(publish(outbox, event)).isEqualTo("{\"orderId\":\"1\",\"total\":10}");
            assertThat(outbox.published(event.getClass())).singleElement().isEqualTo(event);
        }
        assertThat(outbox.published().get(1).headers()).containsEntry("orderId", "1");
        assertThatThrownBy(() -> publish(outbox, new Mixed())).hasMessageContainingAll("[discount]", "Mixed");

        assertThat(WARNINGS)
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning).contains("WithoutCreator", "@JsonbCreator"),
                        warning -> assertThat(warning).contains("KotlinSingle", "@JvmRecord"));
    }
}
