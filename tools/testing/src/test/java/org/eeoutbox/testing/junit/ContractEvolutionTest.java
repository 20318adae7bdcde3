package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.bind.annotation.JsonbProperty;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.spi.Upcaster;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that no sample shows. Each nested class checks an application against the file of the released one. */
@Tag("smoke")
class ContractEvolutionTest {
    private static final String OUTGOING = "mp.messaging.outgoing.bills.";
    private static final String INCOMING = "mp.messaging.incoming.carts.";
    private static final String BILLS = OUTGOING + "connector=smallrye-kafka";
    private static final String CARTS = INCOMING + "connector=smallrye-kafka";
    private static final Path FILE = Path.of("src/test/resources/bills-contract.json");
    private static final Path OF_RELEASE_5 = Path.of("../../compatibility/data/release-5/bills-contract.json");
    private static final Path OF_RELEASE_6 = Path.of("../../compatibility/data/release-6/bills-contract.json");
    private static final Object BILL = new Released.Bill("1", "ann", 4200, Released.State.NEW);
    private static final Object CART = new Released.Cart(List.of(new Released.Line(1.5, Released.State.NEW)));

    private static AbstractThrowableAssert<?, ?> failure(TestOutbox outbox, Object... samples) {
        return assertThatThrownBy(() -> outbox.assertContract(FILE, samples)).isInstanceOf(AssertionError.class);
    }

    public static final class Released {
        public enum State {
            NEW,
            PAID
        }

        @Outboxed(aggregate = "bill", type = "bill.sent", channel = "bills")
        public record Bill(@AggregateId String id, String customer, long total, Released.State state) {}

        public record Line(double weight, Released.State state) {
            public Line {
                if (state == Released.State.PAID && weight == 1.5) {
                    throw new IllegalArgumentException("Not with the sample's other fields.");
                }
            }
        }

        @ConsumedEvent(type = "cart.filled")
        public record Cart(List<Released.Line> lines) {}

        @ApplicationScoped
        public static class Books {
            @Incoming("bills")
            @Idempotent("books")
            public void on(Released.Bill event) {}

            @Incoming("carts")
            @Idempotent("stock")
            public void on(Released.Cart event) {}
        }
    }

    @Nested
    @OutboxTest(
            beans = Released.class,
            config = {BILLS, CARTS})
    class AsReleased {
        @Test
        void recordsAndPasses(TestOutbox outbox, @TempDir Path folder) {
            Path written = folder.resolve("outbox-contract.json");
            System.setProperty("updateOutboxContract", "true");
            try {
                outbox.assertContract(written, BILL, CART);
            } finally {
                System.clearProperty("updateOutboxContract");
            }
            assertThat(written).hasSameTextualContentAs(FILE);
            try (KitLog log = new KitLog()) {
                outbox.assertContract(FILE, BILL, CART);
                assertThat(log.lines("OUTBOX-35")).isEmpty();
            }
        }

        @Test
        void passesWithTheFileThatRelease5Wrote(TestOutbox outbox) {
            try (KitLog log = new KitLog()) {
                outbox.assertContract(OF_RELEASE_5, BILL, CART);
                assertThat(log.lines("OUTBOX-")).singleElement().asString().startsWith("OUTBOX-355");
            }

            Object withoutCustomer = new Released.Bill("1", null, 4200, Released.State.NEW);
            assertThatThrownBy(() -> outbox.assertContract(OF_RELEASE_5, withoutCustomer, CART))
                    .hasMessageContaining("'customer' is gone");
        }

        @Test
        void passesWithTheFileThatRelease6Wrote(TestOutbox outbox) {
            outbox.assertContract(OF_RELEASE_6, BILL, CART);

            Object withoutCustomer = new Released.Bill("1", null, 4200, Released.State.NEW);
            assertThatThrownBy(() -> outbox.assertContract(OF_RELEASE_6, withoutCustomer, CART))
                    .hasMessageContaining("'customer' is gone");
        }
    }

    @Nested
    @OutboxTest(
            beans = Released.class,
            config = {BILLS, CARTS, OUTGOING + "topic=bills2", "%prod." + INCOMING + "topic=baskets"})
    class WithOtherTopics {
        @Test
        void failsForTheOutgoingOne(TestOutbox outbox) {
            failure(outbox, BILL, CART)
                    .hasMessageContainingAll(
                            "'mp.messaging.outgoing.bills' was 'bills' and is now 'bills2'", "Restore it");
        }

        @Test
        void failsForTheIncomingOneOfAProfile(TestOutbox outbox) {
            failure(outbox, BILL, CART)
                    .hasMessageContaining("'%prod.mp.messaging.incoming.carts' was 'carts' and is now 'baskets'");
        }
    }

    @Nested
    @OutboxTest(
            beans = Released.class,
            config = {BILLS, CARTS, OUTGOING + "topic=bills", INCOMING + "topics=baskets,carts"})
    class WithTheDefaultSpelledOutAndOneMoreTopicToRead {
        @Test
        void passes(TestOutbox outbox) {
            try (KitLog log = new KitLog()) {
                outbox.assertContract(FILE, BILL, CART);
                assertThat(log.lines("OUTBOX-355")).hasSize(1);
            }
        }
    }

    public static final class Narrower {
        @Outboxed(aggregate = "invoice", type = "bill.sent", channel = "bills")
        public record Bill(@AggregateId String id, String customer, int total, Released.State state) {}

        public record Line(float weight, Released.State state) {}

        @ConsumedEvent(type = "cart.filled")
        public record Cart(List<Narrower.Line> lines) {}

        @ApplicationScoped
        public static class Books {
            @Incoming("bills")
            @Idempotent("books")
            public void on(Narrower.Bill event) {}

            @Incoming("carts")
            @Idempotent("stock")
            public void on(Narrower.Cart event) {}
        }
    }

    @Nested
    @OutboxTest(
            beans = Narrower.class,
            config = {BILLS, CARTS})
    class WithNarrowerNumbersAndAnotherAggregate {
        private final Object[] samples = {
            new Narrower.Bill("1", "ann", 4200, Released.State.NEW),
            new Narrower.Cart(List.of(new Narrower.Line(1.5f, Released.State.NEW)))
        };

        @Test
        void failsForTheNumbers(TestOutbox outbox) {
            failure(outbox, samples)
                    .hasMessageContainingAll(
                            "'total' could hold 9223372036854775807", "'lines[].weight' could hold", "Upcaster");
        }

        @Test
        void failsForTheAggregate(TestOutbox outbox) {
            failure(outbox, samples)
                    .hasMessageContainingAll("aggregate of 'bill.sent' was 'bill' and is now 'invoice'", "Restore it");
        }
    }

    public static final class Settled {
        public enum State {
            NEW,
            SETTLED
        }

        @Outboxed(aggregate = "bill", type = "bill.sent", channel = "bills")
        public record Bill(String id, @AggregateId String customer, long total, Settled.State state) {}

        public record Line(double weight, Settled.State state) {}

        @ConsumedEvent(type = "cart.filled")
        public record Cart(List<Settled.Line> lines) {}

        @ApplicationScoped
        public static class Books {
            @Incoming("bills")
            @Idempotent("books")
            public void on(Settled.Bill event) {}

            @Incoming("carts")
            @Idempotent("stock")
            public void on(Settled.Cart event) {}
        }
    }

    @Nested
    @OutboxTest(
            beans = Settled.class,
            config = {BILLS, CARTS})
    class WithARenamedConstantAndAMovedId {
        private final Object[] samples = {
            new Settled.Bill("1", "ann", 4200, Settled.State.NEW),
            new Settled.Cart(List.of(new Settled.Line(1.5, Settled.State.NEW)))
        };

        @Test
        void failsForTheConstant(TestOutbox outbox) {
            failure(outbox, samples)
                    .hasMessageContainingAll(
                            "the constant \"PAID\" of 'state' is gone", "'lines[].state' could be \"PAID\"");
        }

        @Test
        void failsForTheId(TestOutbox outbox) {
            failure(outbox, samples)
                    .hasMessageContaining("aggregate id of 'bill.sent' has moved from 'id' to 'customer'");
        }
    }

    public static final class RenamedInJava {
        public record CopyId(String value) {}

        @Outboxed(aggregate = "copy", type = "copy.lent", channel = "bills")
        public record Lent(
                @AggregateId @JsonbProperty("copyId") CopyId itemId, String reader) {}

        @Outboxed(aggregate = "copy", type = "copy.lost", channel = "bills")
        public record Lost(
                @AggregateId @JsonbProperty("copy_id") String itemId) {}
    }

    @Nested
    @OutboxTest(beans = RenamedInJava.class, config = BILLS)
    class WithAnIdThatIsRenamedOnlyInJava {
        private final Object[] samples = {
            new RenamedInJava.Lent(new RenamedInJava.CopyId("7"), "ann"), new RenamedInJava.Lost("7")
        };

        @TempDir
        Path folder;

        private Path recorded(String lentId, String lostId) throws IOException {
            return Files.writeString(folder.resolve("outbox-contract.json"), """
                    {"groups": {}, "destinations": {}, "consumers": [], "published": [
                        {"channel": "bills", "aggregate": "copy", "aggregateId": "%s", "type": "copy.lent", "version": 1,
                         "samples": [{"copyId": {"value": "7"}, "reader": "ann"}]},
                        {"channel": "bills", "aggregate": "copy", "aggregateId": "%s", "type": "copy.lost", "version": 1,
                         "samples": [{"copy_id": "7"}]}]}
                    """.formatted(lentId, lostId));
        }

        @Test
        void passes(TestOutbox outbox) throws IOException {
            outbox.assertContract(recorded("copyId", "copyId"), samples);
        }

        @Test
        void passesWithAFileThatHasTheJavaNames(TestOutbox outbox) throws IOException {
            outbox.assertContract(recorded("itemId", "itemId"), samples);
        }

        @Test
        void failsIfTheIdWasAnotherMember(TestOutbox outbox) throws IOException {
            Path file = recorded("reader", "key");

            assertThatThrownBy(() -> outbox.assertContract(file, samples))
                    .hasMessageContainingAll("has moved from 'reader' to", "has moved from 'key' to");
        }
    }

    /** A new version with a renamed id and constant, and a consumer's class that has become wider. */
    public static final class Upcast {
        public enum State {
            NEW,
            PAID,
            LOST
        }

        @Outboxed(aggregate = "bill", type = "bill.sent", channel = "bills", version = 2)
        public record Bill(@AggregateId String number, String customer, long total, Settled.State state) {}

        public record Line(BigDecimal weight, Upcast.State state) {}

        @ConsumedEvent(type = "cart.filled")
        public record Cart(List<Upcast.Line> lines) {}

        @ApplicationScoped
        public static class Books {
            @Incoming("bills")
            @Idempotent("books")
            public void on(Upcast.Bill event) {}

            @Incoming("carts")
            @Idempotent("stock")
            public void on(Upcast.Cart event) {}
        }
    }

    @ApplicationScoped
    public static class RenameId implements Upcaster {
        @Override
        public String type() {
            return "bill.sent";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject old) {
            return Json.createObjectBuilder(old)
                    .remove("id")
                    .add("number", old.get("id"))
                    .add("total", Math.multiplyExact(old.getJsonNumber("total").longValue(), 100))
                    .build();
        }
    }

    @ApplicationScoped
    public static class RenameIdAndConstant extends RenameId {
        @Override
        public JsonObject upcast(JsonObject old) {
            return Json.createObjectBuilder(super.upcast(old))
                    .add("state", old.getString("state").replace("PAID", "SETTLED"))
                    .build();
        }
    }

    @Nested
    @OutboxTest(
            beans = Upcast.class,
            config = {BILLS, CARTS})
    class WithANewVersion {
        private final Object[] samples = {
            new Upcast.Bill("1", "ann", 4200, Settled.State.NEW),
            new Upcast.Cart(List.of(new Upcast.Line(BigDecimal.ONE, Upcast.State.NEW)))
        };

        @Nested
        @OutboxTest(beans = RenameId.class)
        class WhoseUpcasterForgetsTheConstant {
            @Test
            void fails(TestOutbox outbox) {
                failure(outbox, samples).hasMessageContainingAll("'state' could be \"PAID\"", "Correct the Upcaster");
            }
        }

        @Nested
        @OutboxTest(beans = RenameIdAndConstant.class)
        class AndItsUpcaster {
            @Test
            void passes(TestOutbox outbox) {
                outbox.assertContract(FILE, samples);
                outbox.assertContract(OF_RELEASE_5, samples);
            }
        }
    }

    private static final String OF_ANY_TYPE = """
            {"published": [], "groups": {}, "destinations": {}, "consumers": [
                {"name": "ledger", "channel": "carts", "reads": [{"type": "*", "samples": [{"cents": 5}]}]}]}
            """;

    @ApplicationScoped
    public static class RenamedLedger {
        public record Transfer(long amount) {}

        @Incoming("carts")
        @Idempotent("ledger")
        public void on(RenamedLedger.Transfer event) {}
    }

    @Nested
    @OutboxTest(beans = RenamedLedger.class, config = CARTS)
    class WithARenamedFieldOfAClassWithoutAType {
        @Test
        void advisesNoUpcaster(TestOutbox outbox, @TempDir Path folder) throws IOException {
            Path file = Files.writeString(folder.resolve("contract.json"), OF_ANY_TYPE);

            assertThatThrownBy(() -> outbox.assertContract(file, new RenamedLedger.Transfer(5)))
                    .hasMessageContainingAll("has 'cents', but the class expects 'amount'", "@JsonbProperty")
                    .hasMessageNotContainingAny("Upcaster", "@ConsumedEvent");
        }
    }

    @ApplicationScoped
    public static class AdvisedLedger {
        public record Transfer(@JsonbProperty("cents") long amount) {}

        @Incoming("carts")
        @Idempotent("ledger")
        public void on(AdvisedLedger.Transfer event) {}
    }

    @Nested
    @OutboxTest(beans = AdvisedLedger.class, config = CARTS)
    class AfterFollowingThatAdvice {
        @Test
        void passes(TestOutbox outbox, @TempDir Path folder) throws IOException {
            outbox.assertContract(
                    Files.writeString(folder.resolve("contract.json"), OF_ANY_TYPE), new AdvisedLedger.Transfer(5));
        }
    }
}
