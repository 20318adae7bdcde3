package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.junit.jupiter.api.Test;

/** The settings, commands and fragments of the pages whose classes examples/recipes tests. */
class RecipeGuidesTest {
    private static final String SCHEDULING = "topics/scheduling.md";
    private static final String RECURRING = "topics/recipes.md";

    @Test
    void aMessageIsCancelledAndAnEventIsListedAsScheduled() throws Exception {
        UUID order = UUID.fromString("6d1e9a07-32c4-4f58-b7a6-c90d41e5f283");
        try (Application shop = new Project()
                .java(Guide.quote(SCHEDULING, "java", "record PaymentOverdue"))
                .java(Guide.quote(SCHEDULING, "java", "class Payments"))
                .java(Guide.quote(SCHEDULING, "java", "class Deadlines"))
                .java("""
                        @ApplicationScoped @Transactional public class Reminders {
                            @Inject Outbox outbox;
                            @Inject OutboxSchedule schedule;
                            public void scheduleAndCancel(Instant due) { %s }
                        }""", Guide.quote(SCHEDULING, "java", "cancellable()"))
                .deploy()) {
            shop.call("Reminders", "scheduleAndCancel", Instant.now().plusSeconds(3600));
            assertThat(shop.outbox().scheduled()).isEmpty();

            shop.call("Payments", "expect", order);
            shop.outbox().relay();

            shop.assertSession("$ " + Guide.quote(SCHEDULING, "sh", "outboxctl")
                    + Guide.quote(SCHEDULING, "text", "scheduled until"));
        }
    }

    @Test
    void aQuarantinedDayIsFoundAndRetried() throws Exception {
        try (Application shop = new Project()
                .java(Guide.quote(RECURRING, "java", "record ReportDue"))
                .java(Guide.quote(RECURRING, "java", "class DailyReport"))
                .java("""
                        @ApplicationScoped public class Reports {
                            int calls;
                            @Incoming("reports") public void on(ReportDue due) {
                                if (calls++ == 0) throw new PermanentFailureException("The figures are wrong.");
                                System.out.println("report of " + due.day());
                            }
                        }""")
                .properties(Guide.quote(RECURRING, "properties", "retention"))
                .deploy()) {
            shop.call("DailyReport", "fireIfDue", Instant.parse("2027-01-12T12:00:00Z"));

            assertThatThrownBy(shop.outbox()::relay).isInstanceOf(ConsumerFailedException.class);
            String id = shop.rows("SELECT id FROM outbox_quarantine").get(0);

            assertThat(shop.outboxctl(Guide.quote(RECURRING, "sh", "retry ID").replace("ID", id)))
                    .contains("report.due");
            shop.outbox().relay();

            shop.assertPrinted("report of 2027-01-12");
        }
    }

    /** The kit has no connector that would move the record, so the test hands over the dead letter. */
    @Test
    void aDeadLetterReachesItsConsumer() throws Exception {
        try (Application shop = new Project()
                .java(Guide.quote("topics/recipes.md", "java", "record PaymentReceived"))
                .java(Guide.quote("topics/recipes.md", "java", "class Receipts"))
                .java(Guide.quote("topics/recipes.md", "java", "class DeadLetters"))
                .properties("outbox.messaging.strict=true\n"
                        + Guide.quote("topics/recipes.md", "properties", "dead-letter"))
                .deploy()) {
            List<String> logged = new ArrayList<>();
            Logger logger = Logger.getLogger("shop.DeadLetters");
            logger.setFilter(line -> logged.add(new SimpleFormatter().formatMessage(line)));

            shop.outbox()
                    .receive(OutboxMessage.about("order", "42")
                            .type("payment.received")
                            .channel("dead-payments")
                            .header("dead-letter-reason", "No such order")
                            .json("{}")
                            .build());

            logger.setFilter(null);
            assertThat(logged).singleElement().asString().endsWith("of 2 bytes was not processed: No such order");
        }
    }
}
