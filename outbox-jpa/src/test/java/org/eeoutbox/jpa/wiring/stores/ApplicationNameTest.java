package org.eeoutbox.jpa.wiring.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.junit.jupiter.api.Test;

class ApplicationNameTest {

    @Test
    void applicationsThatDifferOnlyInTheirChannelsAreToldApart() {
        assertThat(name("orders", "billing"))
                .isEqualTo(name("billing", "orders"))
                .isNotEqualTo(name("stock"));
    }

    private static String name(String... channels) {
        Duration day = Duration.ofDays(1);
        StoreSettings settings = new StoreSettings(
                "jdbc/shop",
                Set.of(channels),
                8,
                Schema.Mode.VALIDATE,
                new RetentionPeriods(day, day, day),
                TableNames.DEFAULT,
                Optional.empty(),
                Optional.empty(),
                Set.of("unit"));
        return ApplicationName.of(settings, List.of());
    }
}
