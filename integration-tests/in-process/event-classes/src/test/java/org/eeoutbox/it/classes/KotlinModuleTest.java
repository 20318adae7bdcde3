package org.eeoutbox.it.classes;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = {KotlinMapper.class, KotlinData.class, KotlinSingle.class})
class KotlinModuleTest extends EventClassFixture {

    @Test
    void dataClassesArriveEqualWithoutAWarning(TestOutbox outbox) {
        KotlinData data = new KotlinData("1", TEN, true);
        KotlinSingle single = new KotlinSingle("1");

        assertThat(publish(outbox, data)).contains("\"orderId\":\"1\"", "\"total\":10", "\"isGift\":true");
        assertThat(publish(outbox, single)).isEqualTo("{\"orderId\":\"1\"}");

        assertThat(outbox.published(KotlinData.class)).containsExactly(data);
        assertThat(outbox.published(KotlinSingle.class)).containsExactly(single);
        assertThat(WARNINGS).isEmpty();
    }
}
