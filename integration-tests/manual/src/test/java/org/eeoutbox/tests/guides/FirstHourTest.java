package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;
import org.junit.jupiter.api.Test;

/** What the author of an existing application reads after the usual first mistakes. */
class FirstHourTest {

    public interface Counter {
        @Idempotent("counter")
        void count(@EventId String id);

        int calls();
    }

    /** A bean of an archive with {@code bean-discovery-mode="all"}, which no {@code @WithAnnotations} would match. */
    public static class PlainCounter implements Counter {
        private int calls;

        @Override
        public void count(String id) {
            calls++;
        }

        @Override
        public int calls() {
            return calls;
        }
    }

    @Test
    void eachAsynchronousConsumerGetsOneMessage() throws Exception {
        Project project = new Project()
                .properties("mp.messaging.incoming.payments.connector=outbox-kafka")
                .java("""
                        @ApplicationScoped
                        public class Mailer {
                            public record Paid(String orderId) {}

                            @Incoming("orders") @Idempotent("mail") @jakarta.ejb.Asynchronous
                            public void mail(OrderPlaced event) {}

                            @Incoming("orders") @Idempotent("sms") @jakarta.enterprise.concurrent.Asynchronous
                            public void sms(OrderPlaced event, EventMetadata metadata) {}

                            @Incoming("payments") @Idempotent("receipt") @jakarta.ejb.Asynchronous
                            public java.util.concurrent.Future<Void> receipt(Paid event) { return null; }
                        }
                        """);

        String report = catchThrowable(() -> project.deploy().close()).getMessage();

        assertThat(report).contains("The outbox has found 3 problems", "Remove @Asynchronous, and return void.");
        for (String method : List.of("mail", "sms", "receipt")) {
            assertThat(report.lines().filter(line -> line.contains("shop.Mailer." + method)))
                    .singleElement()
                    .asString()
                    .contains("Remove @Asynchronous");
        }
    }

    @Test
    void theMessageSaysWhenTheClassIsAsynchronous() throws Exception {
        Project project = new Project().java("""
                @ApplicationScoped @jakarta.ejb.Asynchronous
                public class Mailer {
                    @Incoming("orders") @Idempotent("mail")
                    public void mail(OrderPlaced event) {}
                }
                """);

        assertThat(catchThrowable(() -> project.deploy().close()))
                .hasMessageContaining("Remove @Asynchronous from its class.");
    }

    @Test
    void theExtensionsSeeEveryTypeWithoutANoticeFromWeld() throws Exception {
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.jboss.weld.Event");
        Level level = logger.getLevel();
        logger.setLevel(Level.INFO);
        logger.setFilter(line -> !logged.add(new SimpleFormatter().formatMessage(line)));
        try (Application shop = new Project().deploy(PlainCounter.class)) {
            Counter counter = shop.beans().select(Counter.class).get();
            counter.count("same");
            counter.count("same");

            assertThat(counter.calls()).isEqualTo(1);
            assertThat(logged).noneMatch(line -> line.matches(".*org\\.eeoutbox\\.(jpa|relay)\\..*"));
        } finally {
            logger.setFilter(null);
            logger.setLevel(level);
        }
    }

    @Test
    void theLoggedTraceOfAConsumerHasFewFramesOfTheOutbox() throws Exception {
        Project project = new Project()
                .edit(
                        "Billing",
                        "em.persist(Invoice.of(event));",
                        "throw new IllegalStateException(\"No stock\", new ArithmeticException(\"Below zero\"));");
        List<Throwable> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.consumer");
        logger.setFilter(line ->
                !line.getMessage().contains("billing") || line.getThrown() == null || logged.add(line.getThrown()));
        try (Application shop = project.deploy()) {
            shop.call("Orders", "place", BigDecimal.TEN);
            shop.startNode();
            shop.eventually(() -> assertThat(logged).isNotEmpty());
        } finally {
            logger.setFilter(null);
        }

        Throwable failure = logged.get(0);
        assertThat(failure)
                .isExactlyInstanceOf(IllegalStateException.class)
                .hasMessage("No stock")
                .hasCause(new ArithmeticException("Below zero"));
        assertThat(failure.getStackTrace()[0].getClassName()).isEqualTo("shop.Billing");
        assertThat(failure.getStackTrace())
                .filteredOn(frame -> frame.getClassName().matches("org\\.eeoutbox\\.(relay|jpa|internal)\\..*"))
                .hasSizeBetween(1, 8);
    }
}
