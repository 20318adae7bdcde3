package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.eeoutbox.Sensitive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stays sensitive when an application turns off the encryption of siblings. */
class SealedSiblingsTest {

    private final MarkedContent withoutSiblings =
            MarkedContent.sensitive(new JsonbPayloadSerializer(), Set.of(), false);

    sealed interface Account {}

    record Opened(@Sensitive String iban) implements Account {}

    record Closed(String id) implements Account {}

    record Merged(Closed closed, Account into) {}

    @Sensitive
    interface Secret<T> {}

    record Inheriting(String id) implements Secret<String> {}

    interface Holder<T> {}

    record Holding(String id) implements Holder<Account> {}

    @Test
    void aSiblingIsSensitiveUnlessThatIsTurnedOff() {
        assertThat(new MarkedContent(Sensitive.class).of(Closed.class)).isPresent();
        assertThat(withoutSiblings.of(Closed.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {Account.class, Opened.class, Merged.class, Inheriting.class, Holding.class})
    void ownInheritedAndDeclaredContentStaysSensitive(Class<?> type) {
        assertThat(withoutSiblings.of(type)).isPresent();
    }
}
