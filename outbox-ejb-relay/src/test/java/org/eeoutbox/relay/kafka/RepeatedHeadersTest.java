package org.eeoutbox.relay.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.header.Header;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatedHeadersTest {

    @ParameterizedTest
    @ValueSource(strings = {"id", "time", "subject", "partitionkey", "sequence", "previoussequence", "type", "tenant"})
    void eachRecordGetsItsOwnValue(String name) {
        RepeatedHeaders headers = new RepeatedHeaders();
        for (String value : new String[] {"a", "a", "é", "a"}) {
            Header header = headers.attribute(name, value);
            assertThat(header.key()).isEqualTo("ce_" + name);
            assertThat(header.value()).isEqualTo(value.getBytes(UTF_8));
        }
    }
}
