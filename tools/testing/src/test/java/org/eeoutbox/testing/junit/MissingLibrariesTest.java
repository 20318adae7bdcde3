package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This module has neither a validator nor metrics. LibrariesTest runs such code with the dependencies that the errors name. */
@Tag("smoke")
class MissingLibrariesTest {
    private static final String VALIDATOR =
            "hibernate-validator-cdi:8.0.6.Final and org.glassfish.expressly:expressly:5.0.0";

    @ParameterizedTest
    @ValueSource(classes = {Note.class, Notes.class})
    void constraintsNeedAValidator(Class<?> constrained) {
        assertThatThrownBy(() -> start(constrained, Map.of()))
                .hasMessageContainingAll(constrained.getName(), VALIDATOR);
    }

    @Test
    void aUnitWithoutValidationNeedsNone() {
        assertThat(catchThrowable(() -> start(Note.class, Map.of("jakarta.persistence.validation.mode", "NONE"))))
                .isNull();
    }

    private void start(Class<?> type, Map<String, String> config) throws Exception {
        try (Container container = new Container()) {
            container.start(Deployment.of(getClass()).change(List.of(Shop.class, type), List.of()), config);
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, Statistics.class})
    class Injected {
        @Inject
        Statistics statistics;

        @Test
        void theErrorNamesTheDependency() {
            assertThatThrownBy(() -> statistics.metrics.counter("orders"))
                    .hasMessageContaining("io.smallrye:smallrye-metrics:5.1.0");
            assertThatThrownBy(() -> statistics.validator.validate("")).hasMessageContaining(VALIDATOR);
        }
    }

    @Entity(name = "Note")
    public static class Note {
        @Id
        long id;

        @Size(max = 3)
        String text;
    }

    @ApplicationScoped
    public static class Notes {
        public void add(List<@NotBlank String> texts) {}
    }

    @Dependent
    public static class Statistics {
        @Inject
        MetricRegistry metrics;

        @Inject
        Validator validator;
    }
}
