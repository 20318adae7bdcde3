package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Grows the guide's shop chapter by chapter on the test kit. GuideIT does the same with Maven and real servers. */
class ShopGuideTest {
    private static final String ON_A_SERVER = "GuideIT runs it.";

    @RegisterExtension
    static final Guide PUBLISHING = chapter("03-publishing", "mvn", "curl");

    @RegisterExtension
    static final Guide CONSUMING = chapter("04-consuming", "mvn", "curl");

    @RegisterExtension
    static final Guide FAILURES = chapter("05-failures", "touch", "rm mail-down");

    @RegisterExtension
    static final Guide TESTING = chapter("06-testing", "mvn", "mockito-core");

    @RegisterExtension
    static final Guide KAFKA = chapter(
            "07-kafka",
            "kafka_2.13",
            "process.roles",
            "StorageTool",
            "slf4j",
            "updateOutboxContract",
            "curl",
            "\"amount\"");

    @RegisterExtension
    static final Guide MONITORING = chapter("09-monitoring", "/health", "/metrics");

    @RegisterExtension
    static final Guide REPAIRING = chapter(
            "10-repairing-events", "total=-25", "EVENT=", "inspect", "total=-1", "outboxctl pause", "outboxctl resume");

    @TempDir
    Path folder;

    private static Guide chapter(String name, String... blocksOfGuideIt) {
        Guide page = new Guide("guide/" + name + ".md");
        for (String text : blocksOfGuideIt) {
            page.notRun(text, ON_A_SERVER);
        }
        return page;
    }

    /** The samples' paths are relative to the working directory, which is this module's. */
    private String inFolder(String text) {
        return text.replaceAll("mail-down|[\\w-]+\\.json", Matcher.quoteReplacement(folder + "/") + "$0");
    }

    /** The pages show the status with the export, but this test's node has no connector. */
    private static String localStatus(Guide page) {
        return page.block("console", "status").replaceAll("(?m)^(orders +export|sales) .*\n", "");
    }

    private Project shop() throws IOException {
        return new Project()
                .java(PUBLISHING.java("record OrderCancelled"))
                .java(PUBLISHING.java("class Purchase"))
                .java(PUBLISHING.java("class Orders"))
                .java(PUBLISHING.java("class FailedCommits"))
                .java(PUBLISHING.java("class Invoice"))
                .java(PUBLISHING.java("class Billing"))
                .test(inFolder(PUBLISHING.java("class ContractTest")))
                .java(CONSUMING.java("class MailService"))
                .java(CONSUMING.java("class Mailer"))
                .properties(FAILURES.properties("attempts.max"))
                .properties(FAILURES.properties("timeout"));
    }

    private Project exportingShop() throws IOException {
        return shop().java(KAFKA.java("record SaleMade"))
                .java(KAFKA.java("class Export"))
                .test(inFolder(KAFKA.java("class ContractTest")))
                .properties(KAFKA.properties("outgoing.sales"));
    }

    @Test
    void theExportFiresOnceAndEncryptsWhatThePublicClassMarks() throws Exception {
        Project project = exportingShop()
                .edit("OrderPlaced", "BigDecimal total", "@org.eeoutbox.Sensitive BigDecimal total")
                .edit("SaleMade", "BigDecimal amount", "@org.eeoutbox.Sensitive BigDecimal amount")
                .properties("outbox.payload.keys=2026a:" + Tutorial.KEY);
        try (Application shop = project.deploy()) {
            shop.call("Orders", "place", Tutorial.TOTAL);
            shop.outbox().relay();
            shop.outbox().redeliver();

            shop.assertRows(
                    "SELECT content_type FROM outbox_published WHERE channel = 'sales'", AesGcmProtector.CONTENT_TYPE);
            assertThat(shop.outbox().published(shop.type("SaleMade")).getFirst())
                    .hasFieldOrPropertyWithValue("amount", Tutorial.TOTAL);
        }
    }

    @Test
    void aCancelledEventIsNotExported() throws Exception {
        Project project = exportingShop().java("""
                        @Outboxed(aggregate = "order", type = "order.due", channel = "orders", ordered = false)
                        public record OrderDue(@AggregateId UUID orderId, @AvailableAt Duration after) {}""").edit("Export", "    @Incoming", """
                        @Incoming("orders") @Idempotent("export")
                        public void on(OrderDue event) { sales.fire(new SaleMade(event.orderId(), null)); }
                        @Incoming""");
        try (Application shop = project.deploy()) {
            UUID cancelled = UUID.randomUUID();
            shop.fire(
                    shop.create("OrderDue", cancelled, Duration.ofHours(1)),
                    shop.create("OrderDue", Tutorial.ORDER, Duration.ofHours(1)));
            shop.outbox().relay();
            OutboxSchedule schedule = shop.beans().select(OutboxSchedule.class).get();
            shop.outbox().inTransaction(() -> schedule.cancel(shop.type("OrderDue"), cancelled));
            shop.outbox().advanceTime(Duration.ofHours(1));
            shop.outbox().relay();

            shop.assertRows(
                    "SELECT aggregateid FROM outbox_published WHERE channel = 'sales'", Tutorial.ORDER.toString());
        }
    }

    @Test
    void theShopsTestsPassAndCatchARename() throws Exception {
        Project project = exportingShop()
                .test(TESTING.java("class BillingTest"))
                .test(TESTING.java("class OrdersTest"))
                .test(TESTING.java("class MailerTest"));
        System.setProperty("updateOutboxContract", "");
        try {
            project.runTests();
        } finally {
            System.clearProperty("updateOutboxContract");
        }

        project.test(TESTING.java("class BillingTest").replaceFirst("outbox.expectFailure.*", ""));
        Output.assertThrown(TESTING.block("text", "If the test expects"), project::runTests);

        Project renamed = exportingShop().edit("OrderCancelled", "reason", "cause");
        Output.assertThrown(inFolder("""
                The application breaks its contract, outbox-contract.json:
                - In version 1 of 'order.cancelled', 'reason' is gone and 'cause' is new. A consumer would stall on events, or misread them if it cannot detect the change. Undo the change, or raise the version to 2 and give the consumers an Upcaster from version 1.
                """), renamed::runTests);
    }

    @Test
    void theIncidentsGoAsPrinted() throws Exception {
        Project project =
                shop().java(inFolder(FAILURES.java("class MailService"))).properties(Tutorial.SHORT_DELAYS);
        try (Application shop = project.deploy()) {
            shop.startNode();
            shop.call("Orders", "place", Tutorial.TOTAL);
            shop.assertPrinted(CONSUMING.block("text", "Mail "));

            Path outage = Files.createFile(folder.resolve("mail-down"));
            shop.call("Orders", "place", Tutorial.TOTAL);
            shop.assertPrinted(FAILURES.block("text", "OUTBOX-334"));
            shop.assertRows("SELECT COUNT(*) FROM invoice", "2");
            shop.assertPrinted("WARNING OUTBOX-216 …");
            Files.delete(outage);
            shop.assertPrinted(FAILURES.block("text", "OUTBOX-362"));

            repairAPoisonEvent(shop, REPAIRING.block("console", "find"), Map.of());

            shop.call("Orders", "place", Tutorial.TOTAL.negate());
            shop.outboxctl(REPAIRING.block("sh", "discard").replace("$EVENT", shop.listedId()));
            shop.assertSession(localStatus(MONITORING));
            shop.assertRows("SELECT COUNT(*) FROM invoice", "3");
        }
    }

    @Test
    void anEncryptedEventIsRepairedAndDiscardedByTheSameSteps() throws Exception {
        String keys = "2026a:" + Tutorial.KEY;
        Project project = shop().edit("OrderPlaced", "BigDecimal total", "@org.eeoutbox.Sensitive BigDecimal total")
                .properties("outbox.payload.keys=" + keys);
        try (Application shop = project.deploy()) {
            shop.startNode();
            String find =
                    REPAIRING.block("console", "find").replace("The total is negative.", "PermanentFailureException…");

            String printed = repairAPoisonEvent(shop, find, Map.of("OUTBOX_PAYLOAD_KEYS", keys));
            shop.call("Orders", "place", Tutorial.TOTAL.negate());
            printed += shop.outboxctl(REPAIRING.block("sh", "discard").replace("$EVENT", shop.listedId()));

            shop.assertSession(localStatus(MONITORING));
            shop.assertRows(
                    "SELECT DISTINCT content_type FROM outbox_published WHERE type = 'order.placed'",
                    AesGcmProtector.CONTENT_TYPE);
            assertThat(printed)
                    .contains("order.placed of order", "at shop.Billing.", "was repaired")
                    .doesNotContain("orders@", "copy", "10^15", "The total is negative.")
                    .doesNotContain(shop.rows("SELECT event_id FROM outbox_audit"));
            assertThat(Guide.read("docs/" + REPAIRING.name()))
                    .contains("OUTBOX_PAYLOAD_KEYS")
                    .doesNotContain("copy");
        }
    }

    /** Returns what the commands have printed. */
    private String repairAPoisonEvent(Application shop, String find, Map<String, String> environment) throws Exception {
        Object order = shop.call("Orders", "place", Tutorial.TOTAL.negate());
        shop.call("Orders", "cancel", order, "mistake");
        shop.assertSession(localStatus(REPAIRING));
        shop.assertSession(find);

        String id = shop.listedId();
        String shown = shop.outboxctl(inFolder(REPAIRING.block("sh", "show")).replace("$EVENT", id), environment);
        assertThat(shown.lines()).hasSizeLessThanOrEqualTo(24);
        Files.writeString(
                folder.resolve("repaired.json"),
                Files.readString(folder.resolve("event.json")).replace(":-", ":"));
        String afterSed = REPAIRING.block("sh", "retry").split("\n", 2)[1];
        String changed = shop.outboxctl(inFolder(afterSed).replace("$EVENT", id), environment);

        shop.assertRows("SELECT total FROM invoice WHERE cancelled", "19.99");
        return shown + changed;
    }

    @Test
    void concurrentOrdersEachCountInASharedRow() throws Exception {
        Project project = new Project()
                .java("@Entity public class DailyTotal { @Id public String id; public int orders; }")
                .java("""
                        @ApplicationScoped
                        public class Statistics {
                            private final String day = "today";

                            @PersistenceContext
                            EntityManager em;

                            @Transactional
                            public void open() {
                                DailyTotal total = new DailyTotal();
                                total.id = day;
                                em.persist(total);
                            }

                            @Incoming("orders")
                            @Idempotent("statistics")
                            public void count(OrderPlaced order) {
                                %s
                            }
                        }
                        """, CONSUMING.java("DailyTotal"));
        try (Application shop = project.deploy()) {
            shop.call("Statistics", "open");
            for (int i = 0; i < 200; i++) {
                shop.call("Orders", "place", Tutorial.TOTAL);
            }
            shop.startNode();
            shop.assertRows("SELECT COUNT(*) FROM outbox_inbox WHERE consumer = 'statistics'", "200");
            shop.assertRows("SELECT orders FROM DailyTotal", "200");
        }
    }

    @Test
    void anotherServiceNeedsNoneOfTheShopsClasses() throws Exception {
        Project project = new Project()
                .without("Orders", "Billing", "Invoice", "OrderPlaced")
                .java(KAFKA.java("class Shipping"))
                .properties(KAFKA.properties("shipping.sales"));
        try (Application shipping = project.deploy()) {
            shipping.outbox().receive("sales", "sale.made", "{\"orderId\":\"" + Tutorial.ORDER + "\",\"amount\":1}");

            assertThat(shipping.printed()).contains("Shipping " + Tutorial.ORDER);
        }
    }
}
