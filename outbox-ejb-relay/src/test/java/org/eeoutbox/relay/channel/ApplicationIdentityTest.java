package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationIdentityTest {

    @ParameterizedTest
    @CsvSource({
        "shop, shop",
        "shop-1.2-SNAPSHOT, shop",
        "shop-mail-v2, shop-mail",
        "shop##a1b2c3, shop",
        "b2b-shop:7, b2b-shop"
    })
    void releasesOfOneApplicationHaveOneName(String deployment, String application) {
        assertThat(ApplicationIdentity.withoutVersion(deployment)).isEqualTo(application);
    }
}
