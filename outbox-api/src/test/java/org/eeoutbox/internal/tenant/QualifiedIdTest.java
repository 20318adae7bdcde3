package org.eeoutbox.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored form is released, so these texts never change. */
class QualifiedIdTest {

    @ParameterizedTest
    @CsvSource({
        "acme, 42, acme/42",
        "acme, 2026/17, acme/2026/17",
        "a/b, 42, a%2Fb/42",
        "a%2Fb, 42, a%252Fb/42",
        "100%_!, 42, 100%25_!/42",
        "Müller 🙂, 42, Müller 🙂/42"
    })
    void isWrittenAndReadBack(String tenant, String plain, String stored) {
        QualifiedId id = QualifiedId.of(tenant, plain);

        assertThat(id.stored()).isEqualTo(stored);
        assertThat(id.storedOrHashed()).isEqualTo(stored);
        assertThat(QualifiedId.parse(stored)).isEqualTo(id);
        assertThat(QualifiedId.parse(stored, Optional.of(tenant))).isEqualTo(id);
        assertThat(QualifiedId.belongsTo(stored, tenant)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"42", "/42", "acme/", " /42", "100%/42", "a%2fb/42"})
    void anIdWithoutAValidPrefixHasNoTenant(String stored) {
        assertThat(QualifiedId.parse(stored)).isEqualTo(new QualifiedId(Optional.empty(), stored));
    }

    @ParameterizedTest
    @ValueSource(strings = {"acm", "acme/eu", "Acme", "acme "})
    void aSimilarNameIsAnotherTenant(String tenant) {
        assertThat(QualifiedId.belongsTo("acme/eu/42", tenant)).isFalse();
        assertThat(QualifiedId.parse("acme/eu/42", Optional.of(tenant)))
                .isEqualTo(new QualifiedId(Optional.empty(), "acme/eu/42"));
    }

    @Test
    void onlyAnIdThatDoesNotFitIsHashed() {
        assertThat(QualifiedId.of("acme", "x".repeat(250)).storedOrHashed()).isEqualTo("acme/" + "x".repeat(250));
        assertThat(QualifiedId.of("acme", "x".repeat(251)).storedOrHashed())
                .isEqualTo("acme/9aa112cf-3f55-3372-a7ce-6446e5befbb9");
    }
}
