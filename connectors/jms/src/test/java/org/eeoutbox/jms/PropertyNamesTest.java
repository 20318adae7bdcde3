package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PropertyNamesTest {
    @ParameterizedTest
    @CsvSource({
        "traceparent,traceparent",
        "x-b3.id,x_HYPHEN_b3_DOT_id",
        "1st,header_1st",
        "Like,header_Like",
        "ce-id,header_ce_HYPHEN_id",
        "JMSXGroupID,header_JMSXGroupID",
        "_AMQ_DUPL_ID,header__AMQ_DUPL_ID"
    })
    void headersGetLegalNamesThatNoBrokerInterprets(String header, String property) {
        assertThat(PropertyNames.ofHeader(header)).isEqualTo(property);
    }

    @Test
    void collidingHeadersKeepBothValues() {
        assertThat(PropertyNames.ofHeaders(Map.of("in", "1", "header_in", "2"))).containsValues("1", "2");
    }
}
