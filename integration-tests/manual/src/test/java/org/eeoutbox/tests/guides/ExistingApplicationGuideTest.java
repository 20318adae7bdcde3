package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;

class ExistingApplicationGuideTest {
    private static final String ON_WILDFLY = "ExistingWildFlyIT runs it.";
    private static final String WITH_MAVEN = "ExistingTestsIT builds a project with it.";

    @RegisterExtension
    static final Guide PAGE = new Guide("guide/existing-application.md")
            .notRun("@Asynchronous", "It shows the code before the change, which does not use the outbox.")
            .notRun("Flyway.configure", "ProductionPath runs it.")
            .notRun("<persistence-context-ref>", ON_WILDFLY)
            .notRun("default-unit", ON_WILDFLY)
            .notRun("expressly", WITH_MAVEN)
            .notRun("vintage", WITH_MAVEN)
            .notRun("hibernate-core", WITH_MAVEN)
            .notRun("jersey", WITH_MAVEN);

    /** Fails on its first call, and stores the correlation id as the invoice's total. */
    private static final String INVOICE = """
            if (calls++ == 0) throw new IllegalStateException("Not yet");
            em.persist(Invoice.of(new OrderPlaced(event.orderId(), new BigDecimal(MDC.get("correlationId")))));
            """;

    @Test
    void anAsynchronousObserverBecomesAConsumer() throws Exception {
        String imports = "import jakarta.ejb.Asynchronous; import jakarta.ejb.Stateless;\n";
        Project project = new Project().java(imports + PAGE.java("on(OrderPlaced event) {"));
        try (Application shop = project.deploy()) {
            shop.call("Orders", "place", BigDecimal.TEN);
            shop.assertRows(Tutorial.INVOICES);

            shop.startNode();
            shop.assertRows(Tutorial.INVOICES, "10.00");
        }
    }

    @Test
    void theCorrelationIdSurvivesParking() throws Exception {
        Project project = new Project()
                .java("import org.slf4j.MDC;\n" + PAGE.java("class CorrelationHeader"))
                .java("""
                        import org.slf4j.MDC;
                        @ApplicationScoped
                        public class Billing {
                            @PersistenceContext EntityManager em;
                            int calls;
                            %s
                        }
                        """, PAGE.java("MDC.put").replace("em.persist(Invoice.of(event));", INVOICE));
        try (Application shop = project.deploy()) {
            MDC.put("correlationId", "4711");
            try {
                shop.call("Orders", "place", BigDecimal.TEN);
            } finally {
                MDC.remove("correlationId");
            }
            shop.startNode();

            shop.assertRows(Tutorial.INVOICES, "4711.00");
            shop.assertRows("SELECT channel FROM outbox_published ORDER BY 1", "orders", "orders@billing");

            shop.call("Orders", "place", BigDecimal.ONE);
            assertThat(shop.outbox().committed().get(1).headers()).doesNotContainKey("correlation-id");
        }
    }
}
