package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.eeoutbox.testing.junit.Releases.AddedField;
import org.eeoutbox.testing.junit.Releases.First;
import org.eeoutbox.testing.junit.Releases.RenamedField;
import org.eeoutbox.testing.junit.Releases.Second;
import org.eeoutbox.testing.junit.Releases.Truncating;
import org.eeoutbox.testing.junit.Releases.Wider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each nested class deploys a changed application, and checks it against the file of the first release. */
@Tag("smoke")
class ContractTest {
    private static final BigDecimal TOTAL = new BigDecimal("19.99");
    private static final First.Placed PLACED = new First.Placed("42", TOTAL);
    private static final String KAFKA = "mp.messaging.outgoing.orders.connector=smallrye-kafka";
    private static final String RETRY = "outbox.consumer.on-failure=retry";

    /** Users keep such files, so this text has to stay readable. */
    private static final String RELEASED = """
            {
                "published": [
                    {
                        "channel": "orders",
                        "aggregate": "order",
                        "aggregateId": "id",
                        "type": "order.placed",
                        "version": 1,
                        "samples": [
                            {
                                "id": "42",
                                "total": 19.99
                            }
                        ],
                        "values": {
                            "total": [
                                100000000000000000001,
                                0.12345678901234567891
                            ]
                        }
                    }
                ],
                "consumers": [
                    {
                        "name": "billing",
                        "channel": "orders",
                        "reads": [
                            {
                                "type": "order.placed",
                                "version": 1,
                                "samples": "as published"
                            }
                        ]
                    }
                ],
                "groups": {
                },
                "destinations": {
                }
            }
            """;

    /** The same application, as today's kit records it. */
    private static final String CURRENT = RELEASED.replace(
                    "{\n    \"published\"", "{\n    \"revision\": 2,\n    \"published\"")
            .replace("\"values\": {\n", """
                    "values": {
                                    "id": [
                                        "any text // 100%"
                                    ],
                    """)
            .replace("0.12345678901234567891\n", "0.12345678901234567891,\n                    null\n")
            .replace("\"groups\": {", "\"parking\": {\n        \"orders\": true\n    },\n    \"groups\": {");

    private static final String NOT_PARKED = CURRENT.replace("\"orders\": true", "");
    private static final String PARKED_IN_PRODUCTION = CURRENT.replace("\"orders\": true", "\"%prod.orders\": true");

    private static final String ON_KAFKA =
            RELEASED.replace("\"groups\": {", "\"groups\": {\"orders\": [\"billing.orders\"]");

    private final KitLog log = new KitLog();
    private Path file;

    @BeforeEach
    void checkOut(@TempDir Path repository) throws IOException {
        file = Files.writeString(repository.resolve("outbox-contract.json"), RELEASED);
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    private AbstractThrowableAssert<?, ?> failure(TestOutbox outbox, Object... samples) {
        return assertThatThrownBy(() -> outbox.assertContract(file, samples)).isInstanceOf(AssertionError.class);
    }

    private void update(TestOutbox outbox, Object... samples) {
        update(outbox, file, samples);
    }

    static void update(TestOutbox outbox, Path file, Object... samples) {
        rewrite("", outbox, file, samples);
    }

    static void accept(TestOutbox outbox, Path file, Object... samples) {
        rewrite("incompatible", outbox, file, samples);
    }

    private static void rewrite(String mode, TestOutbox outbox, Path file, Object... samples) {
        System.setProperty("updateOutboxContract", mode);
        try {
            outbox.assertContract(file, samples);
        } finally {
            System.clearProperty("updateOutboxContract");
        }
    }

    private void recorded(String contract) throws IOException {
        Files.writeString(file, contract);
    }

    @Nested
    @OutboxTest(beans = First.class)
    class Unchanged {
        @Test
        void onlyTheSwitchWritesTheFile(TestOutbox outbox) throws IOException {
            Files.delete(file);
            failure(outbox, PLACED).hasMessageContainingAll("does not exist", "-DupdateOutboxContract");
            assertThat(file).doesNotExist();

            update(outbox, PLACED);
            assertThat(file).hasContent(CURRENT);
            outbox.assertContract(file, new First.Placed("other", BigDecimal.ONE));
            assertThat(log.lines("OUTBOX-35")).isEmpty();

            failure(outbox).hasMessageContaining("needs a sample of " + First.Placed.class.getName());
            assertThatThrownBy(() -> outbox.assertContract(file, PLACED, "text"))
                    .hasMessageContaining("neither publishes nor consumes events of java.lang.String");
            for (String damaged : List.of("", "{}", "[]", "<<<<<<< HEAD", RELEASED.replace("\"orders\"", "1"))) {
                recorded(damaged);
                failure(outbox, PLACED).hasMessageContaining("is not a valid contract");
            }
        }

        /** Editing the file stands for the opposite change of the application. */
        @Test
        void differsFromAnotherRelease(TestOutbox outbox) throws IOException {
            recorded(RELEASED.replace("order.placed", "order.created"));
            failure(outbox, PLACED).hasMessageContaining("type 'order.created' is no longer published");

            recorded(RELEASED.replace("19.99", "\"19.99\""));
            failure(outbox, PLACED).hasMessageContaining("'total' was a string and is now a number");

            recorded(RELEASED.replace("19.99", "19.99, \"note\": \"fragile\""));
            failure(outbox, PLACED).hasMessageContaining("'note' is gone, or null in the sample");

            recorded(RELEASED.replace("\"version\": 1", "\"version\": 2"));
            failure(outbox, PLACED).hasMessageContaining("has gone back from 2 to 1");

            recorded(RELEASED.replace("\"orders\"", "\"sales\""));
            failure(outbox, PLACED)
                    .hasMessageContainingAll(
                            "has moved from the channel 'sales' to 'orders'",
                            "consumer 'billing' of the channel 'sales' is gone");

            recorded(RELEASED.replace("\"version\": 1", "\"version\": 1, \"format\": \"application/avro\""));
            failure(outbox, PLACED).hasMessageContaining("was application/avro and is now json");

            recorded(ON_KAFKA);
            failure(outbox, PLACED).hasMessageContaining("was 'billing.orders' and is now gone");
        }
    }

    @Nested
    @OutboxTest(beans = RenamedField.class)
    class WithARenamedField {
        @Test
        void failsUntilTheChangeIsAccepted(TestOutbox outbox) {
            Object sample = new RenamedField.Placed("42", 4200);
            failure(outbox, sample).hasMessage("""
                    The application breaks its contract, %s:
                    - In version 1 of 'order.placed', 'total' is gone and 'amount' is new. A consumer would stall on events, or misread them if it cannot detect the change. \
                    Undo the change, or raise the version to 2 and give the consumers an Upcaster from version 1.
                    If no stored or in-flight event is affected, run this test with -DupdateOutboxContract=incompatible to accept the change.""", file);
            assertThat(file).hasContent(RELEASED);

            accept(outbox, file, sample);
            assertThat(log.lines("OUTBOX-357")).singleElement().asString().contains("'total' is gone");
            outbox.assertContract(file, sample);
        }
    }

    @Nested
    @OutboxTest(beans = Truncating.class)
    class WithANarrowerNumber {
        @Test
        void fails(TestOutbox outbox) {
            failure(outbox, new Truncating.Placed("42", 20))
                    .hasMessageContainingAll("'billing'", "'total'", "Upcaster");
        }
    }

    @Nested
    @OutboxTest(beans = AddedField.class)
    class WithAnAddedField {
        @Test
        void passesAndNamesWhatIsNotProtected(TestOutbox outbox) throws IOException {
            recorded(CURRENT);
            outbox.assertContract(file, new AddedField.Placed("42", TOTAL, null));
            assertThat(log.lines("OUTBOX-35")).singleElement().asString().contains("OUTBOX-356", "Placed.note");

            outbox.assertContract(file, new AddedField.Placed("42", TOTAL, "fragile"));
            assertThat(log.lines("OUTBOX-355")).hasSize(1);
            assertThat(file).hasContent(CURRENT);
        }
    }

    @Nested
    @OutboxTest(beans = Second.class)
    class WithANewVersion {
        private final Object sample = new Second.Placed("42", TOTAL);

        @Test
        void failsWithoutAnUpcaster(TestOutbox outbox) {
            failure(outbox, sample).hasMessageContaining("Add an Upcaster bean from version 1");
        }

        @Nested
        @OutboxTest(beans = Releases.IdleUpcaster.class)
        class WhoseUpcasterForgetsTheRename {
            @Test
            void fails(TestOutbox outbox) {
                failure(outbox, sample)
                        .hasMessageContainingAll("has 'total', but the class expects 'amount'", "Correct the Upcaster");
            }
        }

        @Nested
        @OutboxTest(beans = Releases.RenameTotal.class)
        class AndItsUpcaster {
            @Test
            void passesAndKeepsTheOldSample(TestOutbox outbox) throws IOException {
                outbox.assertContract(file, sample);

                update(outbox, sample);
                String updated = Files.readString(file);
                assertThat(updated).contains("\"total\": 19.99", "\"amount\": 19.99");
                update(outbox, sample);
                assertThat(file).hasContent(updated);
                assertThat(log.lines("OUTBOX-357")).isEmpty();
            }
        }
    }

    @Nested
    @OutboxTest(beans = Releases.WithCurrency.class)
    class WithANewVersionThatHasNewFields {
        private final Object sample = new Releases.WithCurrency.Placed("42", TOTAL, "EUR", 3, "gift");

        @Nested
        @OutboxTest(beans = Releases.IdleUpcaster.class)
        class WhoseUpcasterForgetsThem {
            @Test
            void failsUntilTheChangeIsAccepted(TestOutbox outbox) throws IOException {
                failure(outbox, sample).hasMessageContaining("no value for 'currency', 'items', 'note'");

                recorded(CURRENT);
                failure(outbox, sample)
                        .hasMessageContainingAll(
                                "'billing'", "no value for 'currency', 'items', 'note'", "Upcaster from version 1");

                accept(outbox, file, sample);
                assertThat(log.lines("OUTBOX-357")).hasSize(1);
                assertThat(file).content().contains("\"version\": 1");
                outbox.assertContract(file, sample);
            }
        }

        @Nested
        @OutboxTest(beans = Releases.AddCurrency.class)
        class WhoseUpcasterSetsThemIfOnlyToNull {
            @Test
            void passes(TestOutbox outbox) throws IOException {
                recorded(CURRENT);
                outbox.assertContract(file, sample);
            }
        }
    }

    @Nested
    @OutboxTest(beans = First.class, config = RETRY)
    class WithoutParking {
        @Test
        void failsIfTheChannelParked(TestOutbox outbox) throws IOException {
            recorded(CURRENT);
            failure(outbox, PLACED)
                    .hasMessageContainingAll(
                            "channel 'orders' no longer parks", "'outbox.consumer.orders.on-failure=park'");

            recorded(PARKED_IN_PRODUCTION);
            failure(outbox, PLACED).hasMessageContaining("'%prod.outbox.consumer.orders.on-failure=park'");
        }
    }

    @Nested
    @OutboxTest(
            beans = First.class,
            config = {RETRY, "outbox.consumer.orders.on-failure=park"})
    class WithParking {
        @Test
        void recordsIt(TestOutbox outbox) throws IOException {
            recorded(NOT_PARKED);
            outbox.assertContract(file, PLACED);
            assertThat(log.lines("OUTBOX-355")).hasSize(1);

            update(outbox, PLACED);
            assertThat(file).content().isEqualToIgnoringWhitespace(CURRENT);
        }

        @Nested
        @OutboxTest(config = "%prod.outbox.consumer.orders.on-failure=retry")
        class ExceptInProduction {
            @Test
            void fails(TestOutbox outbox) throws IOException {
                recorded(CURRENT);
                failure(outbox, PLACED).hasMessageContaining("'%prod.outbox.consumer.orders.on-failure=park'");
            }
        }
    }

    @Nested
    @OutboxTest(beans = First.class, config = "outbox.consumer.on-failure=park")
    class WithParkingMovedToTheGeneralKey {
        @Test
        void isNoChange(TestOutbox outbox) throws IOException {
            recorded(CURRENT);
            outbox.assertContract(file, PLACED);
            assertThat(log.lines("OUTBOX-35")).isEmpty();
        }

        @Nested
        @OutboxTest(config = "outbox.consumer.orders.on-failure=retry")
        class WhichTheChannelOverrides {
            @Test
            void fails(TestOutbox outbox) throws IOException {
                recorded(CURRENT);
                failure(outbox, PLACED).hasMessageContaining("channel 'orders' no longer parks");
            }
        }
    }

    @Nested
    @OutboxTest(
            beans = First.class,
            config = {RETRY, "%prod.outbox.consumer.on-failure=park"})
    class WithTheGeneralKeyInProductionOnly {
        @Test
        void recordsThatProfile(TestOutbox outbox) {
            update(outbox, PLACED);
            assertThat(file).content().isEqualToIgnoringWhitespace(PARKED_IN_PRODUCTION);
        }
    }

    @Nested
    @OutboxTest(
            beans = {First.class, Releases.Invoicing.class},
            exclude = First.Billing.class)
    class WithARenamedConsumer {
        @Test
        void fails(TestOutbox outbox) {
            failure(outbox, PLACED)
                    .hasMessageContainingAll(
                            "consumer 'billing' of the channel 'orders' is gone, and 'invoicing' is new",
                            "Keep the name");
        }

        @Nested
        @OutboxTest(config = KAFKA)
        class WhoseGroupChangesWithIt {
            @Test
            void failsForBoth(TestOutbox outbox) throws IOException {
                recorded(ON_KAFKA);
                failure(outbox, PLACED)
                        .hasMessageContainingAll(
                                "'invoicing' is new",
                                "was 'billing.orders' and is now 'invoicing.orders'",
                                "reads the whole topic again");
            }
        }
    }

    @Nested
    @OutboxTest(
            beans = First.class,
            config = {KAFKA, "mp.messaging.incoming.orders-loopback.group.id=shop"})
    class WithAnotherGroup {
        @Test
        void fails(TestOutbox outbox) throws IOException {
            recorded(ON_KAFKA);
            failure(outbox, PLACED).hasMessageContainingAll("was 'billing.orders' and is now 'shop'", "group.id");
        }
    }

    @Nested
    @OutboxTest(
            beans = {First.class, Releases.Audit.class},
            config = "%prod." + KAFKA)
    class WithAConsumerThatChangesTheGroupInProduction {
        @Test
        void fails(TestOutbox outbox) throws IOException {
            recorded(ON_KAFKA);
            failure(outbox, PLACED).hasMessageContaining("was 'billing.orders' and is now 'audit.orders'");
        }

        @Nested
        @OutboxTest(config = "%prod.mp.messaging.incoming.orders-loopback.group.id=billing.orders")
        class UnlessItIsPinned {
            @Test
            void passes(TestOutbox outbox) throws IOException {
                recorded(ON_KAFKA);
                outbox.assertContract(file, PLACED);
                assertThat(log.lines("OUTBOX-355")).hasSize(1);
            }
        }
    }

    @Nested
    @OutboxTest(beans = {Second.class, Releases.RenameTotal.class, Releases.Reports.class})
    class WithConsumersThatHaveTheirOwnClasses {
        @Test
        void eachHasToReadBothVersions(TestOutbox outbox) throws IOException {
            recorded(RELEASED.replace("\"consumers\": [", """
                    "consumers": [{"name": "totals", "channel": "orders", "reads": [
                        {"type": "order.placed", "samples": [{"total": 19.99}]}]},"""));

            failure(
                            outbox,
                            new Second.Placed("42", TOTAL),
                            new Releases.Reports.AnyVersion(TOTAL),
                            new Releases.Reports.FirstVersion("42"),
                            new Releases.Reports.SecondVersion(TOTAL))
                    .hasMessageContainingAll(
                            "'unversioned' of the channel 'orders' would misread version 2",
                            "'behind' of the channel 'orders' reads only up to version 1")
                    .hasMessageNotContainingAny("'totals'", "'billing'");
        }
    }

    @Nested
    @OutboxTest(beans = Wider.class)
    class WithOtherKindsOfEvents {
        private final Object[] samples = {
            new Wider.Filled("7", List.of(new Wider.Line("tea", 2))),
            new Wider.Card.Barred("1", "stolen"),
            new Wider.Card.Issued("1")
        };

        @Test
        void coversConsumedClassesSubtypesAndEveryInboxName(TestOutbox outbox) throws IOException {
            Files.delete(file);
            update(outbox, samples);
            String contract = Files.readString(file);
            outbox.assertContract(file, samples);
            assertThat(log.lines("OUTBOX-35")).isEmpty();
            assertThat(contract).contains("stock.payments");
            failure(outbox, samples[0], samples[1])
                    .hasMessageContaining("sample of " + Wider.Card.Issued.class.getName());

            recorded(contract.replace("\"count\"", "\"quantity\""));
            failure(outbox, samples)
                    .hasMessageContaining("has 'lines[].quantity', but the class expects 'lines[].count'");

            recorded(contract.replace("\"count\": 2", "\"count\": \"two\""));
            failure(outbox, samples).hasMessageContaining("cannot read the recorded sample of events of 'cart.filled'");

            recorded(contract.replace("cart.filled", "cart.changed"));
            failure(outbox, samples).hasMessageContaining("no longer takes events of 'cart.changed'");

            recorded(contract.replace("Card.Barred", "Card.Blocked"));
            failure(outbox, samples).hasMessageContainingAll("Card.Blocked) is no longer published", "subclass's name");

            recorded(contract.replace("webhooks", "hooks"));
            failure(outbox, samples).hasMessageContaining("consumer 'hooks' is gone, and 'webhooks' is new");

            recorded(contract.replace("\"count\": 2", "\"count\": 2, \"colour\": \"green\""));
            outbox.assertContract(file, samples);
        }
    }
}
