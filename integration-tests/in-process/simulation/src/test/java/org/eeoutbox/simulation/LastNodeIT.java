package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.simulation.ReleasedMethod.BILLING;
import static org.eeoutbox.simulation.ReleasedMethod.MAILER;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import org.eeoutbox.simulation.host.Databases;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Effect;
import org.eeoutbox.simulation.oracle.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stop of a consumer's last node that the random releases rarely reach. */
@Tag("smoke")
@Tag("guard")
class LastNodeIT {

    private static final long LOCAL_SEED = 0;

    @Test
    void itDeliversItsCopiesAlthoughNoHeartbeatHasShownItTheRelease() throws SQLException {
        try (Databases databases = new Databases(Databases.Product.H2);
                Site site = new Site(databases)) {
            ReleaseShop shop = new ReleaseShop(LOCAL_SEED, site);
            ReleaseNode old = shop.start("old", Set.of(BILLING, MAILER), /* worker= */ false);
            ReleaseNode next = shop.start("next", Set.of(BILLING), /* worker= */ false);
            try {
                shop.produce("a", Event.PLACED);
                await().atMost(Drain.DEADLINE).pollInSameThread().until(() -> {
                    next.tick();
                    return !shop.acked().isEmpty();
                });
            } finally {
                old.stop(Drain.DEADLINE);
                next.stop(Duration.ZERO);
            }

            assertThat(shop.tables.effects()).map(Effect::consumer).containsOnlyOnce(Consumer.MAILER);
        }
    }
}
