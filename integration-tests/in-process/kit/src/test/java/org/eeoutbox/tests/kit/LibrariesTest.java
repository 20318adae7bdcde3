package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Payload;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotBlank;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.annotation.Counted;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.kit.library.Repository;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = {Shop.class, LibrariesTest.Statistics.class, LibrariesTest.Customers.class, LibrariesTest.Review.class})
@Tag("full")
class LibrariesTest {
    @Inject
    TestOutbox outbox;

    @Inject
    Shop.Orders orders;

    @Inject
    Statistics statistics;

    @EJB
    Customers customers;

    @Inject
    MetricRegistry metrics;

    @PersistenceContext
    EntityManager em;

    @Test
    void anInvalidEntityFailsTheTest() {
        orders.place("more than ten letters");

        assertThatThrownBy(outbox::relay)
                .hasMessageStartingWith("The consumer 'billing'")
                .hasMessageContaining("Violated: Invoice.item: ")
                .hasStackTraceContaining("ConstraintViolationException");
    }

    @Test
    void anEntitysConstraintCanInjectABean() {
        Review review = new Review();
        review.item = "tea";
        assertThatThrownBy(() -> outbox.inTransaction(() -> em.persist(review)))
                .hasStackTraceContaining("ConstraintViolationException");

        orders.place("tea");
        outbox.relay();
        outbox.inTransaction(() -> em.persist(review));
    }

    @Test
    void parametersAreValidated() {
        assertThatThrownBy(() -> statistics.sold(" ")).isInstanceOf(ConstraintViolationException.class);
        assertThatThrownBy(() -> customers.greet(" "))
                .isInstanceOf(EJBException.class)
                .hasCauseInstanceOf(ConstraintViolationException.class);
    }

    @RepeatedTest(2)
    void eachTestCountsFromZero() {
        orders.place("tea");
        outbox.relay();

        assertThat(statistics.sold("tea")).isOne();
        assertThat(metrics.counter("calls").getCount()).isOne();
    }

    @Test
    void anEjbExtendsALibrarysClass() {
        assertThat(customers.find("ann")).isEqualTo("row ann");
    }

    @Nested
    @OutboxTest(beans = Checks.class, config = Shop.HIBERNATE)
    class OnHibernate {
        @Inject
        Checks checks;

        @Test
        @SuppressWarnings("JUnitMethodInvoked") // The same test, on another provider.
        void entitiesAreValidatedAndTheValidatorIsInjected() {
            anInvalidEntityFailsTheTest();
            assertThat(checks.injected.validateValue(Review.class, "item", "jam"))
                    .hasSize(1);
            assertThat(checks.resource.validateValue(Review.class, "item", "jam"))
                    .hasSize(1);
        }
    }

    @Dependent
    public static class Checks {
        @Inject
        Validator injected;

        @Resource
        Validator resource;
    }

    @ApplicationScoped
    public static class Statistics {
        @Inject
        MetricRegistry metrics;

        @Incoming("orders")
        @Idempotent("statistics")
        @Counted(name = "calls", absolute = true)
        public void on(Shop.OrderPlaced event) {
            metrics.counter(event.item()).inc();
        }

        public long sold(@NotBlank String item) {
            return metrics.counter(item).getCount();
        }
    }

    @Stateless
    public static class Customers extends Repository {
        public String greet(@NotBlank String name) {
            return "Hello " + name;
        }
    }

    @Entity(name = "Review")
    public static class Review {
        @Id
        @Sold
        String item;
    }

    @Constraint(validatedBy = SoldValidator.class)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Sold {
        String message() default "was never sold";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    public static class SoldValidator implements ConstraintValidator<Sold, String> {
        @Inject
        Statistics statistics;

        @Override
        public boolean isValid(String item, ConstraintValidatorContext context) {
            return statistics.sold(item) > 0;
        }
    }
}
