package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;

class ProblemsTest {
    private final Problems problems = new Problems();

    @Test
    void aSingleProblemIsThrownAsItIs() {
        var only = new OutboxConfigurationException("One.");
        problems.add(only);
        problems.add("One.");

        assertThatThrownBy(problems::throwIfAny).isSameAs(only);
    }

    @Test
    void aNestedListIsNumberedAgainWithItsLinesAndCauses() {
        var cause = new ClassNotFoundException("Gone");
        Problems nested = new Problems();
        nested.add("Add this:\nkey=value");
        nested.add(new OutboxConfigurationException("Three.", cause));
        nested.add("One.");
        problems.add("One.");

        assertThat(problems.attempt(nested::throwIfAny)).isFalse();
        assertThatThrownBy(problems::throwIfAny)
                .hasMessage("The outbox has found 3 problems:\n1. One.\n2. Add this:\nkey=value\n3. Three.")
                .hasNoCause()
                .hasSuppressedException(cause);
    }
}
