package org.eeoutbox.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaticInsertsTest {

    @ParameterizedTest
    @CsvSource({
        "6.6.40.Final, true",
        "6.6.7.Final-redhat-00001, true",
        "7.1.11.Final, true",
        "7.4.17.Final, true",
        "6.5.3.Final, false",
        "7.5.0.Final, false",
        "7.10.0.Final, false",
        "8.0.0.Beta1, false",
        "[WORKING], false"
    })
    void onlyKnownVersionsGetTheStatement(String version, boolean known) {
        assertThat(StaticInserts.isKnown(version)).isEqualTo(known);
    }
}
