package org.eeoutbox.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorePlanTest {

    private static final List<String> STORES = StoreCluster.tenants(3);

    @Test
    void aSeedFixesThePlan() {
        assertThat(StorePlan.of(7, STORES, 2)).isEqualTo(StorePlan.of(7, STORES, 2));
    }

    @Test
    void nineSeedsGiveEveryStoreEveryOutage() {
        assertThat(LongStream.rangeClosed(1, 9)
                        .mapToObj(seed -> StorePlan.of(seed, STORES, 2))
                        .map(plan -> plan.store() + " " + plan.outage()))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --stores 1              | --stores takes a number from 2 to 9, not '1'
            --stores 3 --db mariadb | --stores cannot be combined with --db
            --soak 1m --stores 3    | --stores cannot be combined with --soak
            """)
    void badOptionsAreRejected(String options, String message) throws Exception {
        Process script = new ProcessBuilder(("../../../bin/faults " + options).split(" ", -1))
                .redirectErrorStream(true)
                .start();
        assertThat(new String(script.getInputStream().readAllBytes(), UTF_8)).startsWith("faults: " + message);
        assertThat(script.waitFor()).isEqualTo(2);
    }
}
