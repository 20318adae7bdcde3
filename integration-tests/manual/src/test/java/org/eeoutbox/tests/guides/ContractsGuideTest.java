package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.guides.Output.assertThrown;
import static org.eeoutbox.tests.guides.Tutorial.INVOICES;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;
import static org.eeoutbox.tests.guides.Tutorial.TOTAL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ContractsGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/contracts.md");

    private static final String CONTRACT_TEST = """
            @OutboxTest
            class ContractTest {
                @Test
                void storedEventsStayReadable(TestOutbox outbox) {
                    OrderPlaced sample = new OrderPlaced(new UUID(0, 1), new BigDecimal("19.99"));
                    outbox.assertContract(Path.of("outbox-contract.json"), sample);
                }
            }
            """;

    private static final Path RECORDED = Guide.CHECKOUT.resolve("examples/quickstart/outbox-contract.json");
    private static final Path RELEASED =
            Guide.CHECKOUT.resolve("compatibility/data/release-5/quickstart-contract.json");

    @TempDir
    Path folder;

    private Path contract() {
        return folder.resolve("outbox-contract.json");
    }

    /** The sample's path is relative to the working directory, which is this module's. */
    private String inFolder(String text) {
        return text.replace("outbox-contract.json", contract().toString());
    }

    private Project shop() throws IOException {
        return new Project().test(inFolder(CONTRACT_TEST));
    }

    private Project withRenamedTotal() throws IOException {
        Files.copy(RELEASED, contract());
        return shop().edit("OrderPlaced", "total", "amount").edit("Invoice", "order.total()", "order.amount()");
    }

    @Test
    void theSwitchWritesTheQuickstartsFile() throws Exception {
        String command = PAGE.block("sh", "mvn").strip();
        String property = command.substring(command.indexOf("-D") + 2);
        System.setProperty(property, "");
        try {
            shop().runTests();
        } finally {
            System.clearProperty(property);
        }

        assertThat(contract()).hasSameTextualContentAs(RECORDED);
    }

    @Test
    void theFileThatRelease6WrotePasses() throws Exception {
        Files.copy(Guide.CHECKOUT.resolve("compatibility/data/release-6/quickstart-contract.json"), contract());

        shop().runTests();

        assertThrown(
                inFolder(PAGE.block("text", "'total' is gone")),
                shop().edit("OrderPlaced", "total", "amount").edit("Invoice", "order.total()", "order.amount()")
                        ::runTests);
    }

    @Test
    void aRenamedFieldFailsTheTest() throws Exception {
        assertThrown(inFolder(PAGE.block("text", "'total' is gone")), withRenamedTotal()::runTests);
    }

    @Test
    void aNewVersionWithAnUpcasterPasses() throws Exception {
        withRenamedTotal()
                .java(PAGE.java("version = 2"))
                .java(PAGE.java("class RenameTotal"))
                .runTests()
                .assertPrinted(inFolder("""
                    WARNING OUTBOX-355 The application is compatible with outbox-contract.json, but has additions that the file does not protect yet. To record them, run this test with -DupdateOutboxContract.
                    """));
    }

    @Test
    void aRenamedConsumerFailsTheTestAndCanKeepItsGroup() throws Exception {
        Files.copy(RECORDED, contract());
        Project project =
                new Project().edit("Billing", "\"billing\"", "\"invoicing\"").properties(Tutorial.KAFKA);
        try (Application shop = project.deploy()) {
            Object sample = shop.create("OrderPlaced", ORDER, TOTAL);

            assertThrown("""
                    - The consumer 'billing' of the channel 'orders' is gone, and 'invoicing' is new. Its parked events would never be retried, and under another name the inbox would process redelivered events again. …
                    """, () -> shop.outbox().assertContract(contract(), sample));
            shop.assertPrinted("INFO OUTBOX-320 …'billing.orders'…");
        }
    }

    @Test
    void aConsumerKeepsAnEventWithARenamedField() throws Exception {
        try (Application shop = withRenamedTotal().deploy()) {
            OutboxMessage stored = OutboxMessage.about("order", ORDER.toString())
                    .channel("orders")
                    .type("order.placed")
                    .header("outbox_fields", "{}")
                    .json("{\"orderId\":\"" + ORDER + "\",\"total\":19.99}")
                    .build();

            assertThatThrownBy(() -> shop.outbox().receive(stored))
                    .rootCause()
                    .hasMessageContaining("lacks 'amount' and has 'total'");
            shop.assertRows(INVOICES);
        }
    }
}
