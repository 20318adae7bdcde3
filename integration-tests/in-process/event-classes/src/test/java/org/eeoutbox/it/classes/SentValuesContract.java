package org.eeoutbox.it.classes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.it.classes.ValueShop.Account;
import org.eeoutbox.it.classes.ValueShop.CardPayment;
import org.eeoutbox.it.classes.ValueShop.Charged;
import org.eeoutbox.it.classes.ValueShop.ChargedBefore;
import org.eeoutbox.it.classes.ValueShop.Contact;
import org.eeoutbox.it.classes.ValueShop.Counted;
import org.eeoutbox.it.classes.ValueShop.CountedBefore;
import org.eeoutbox.it.classes.ValueShop.Customer;
import org.eeoutbox.it.classes.ValueShop.CustomerBefore;
import org.eeoutbox.it.classes.ValueShop.Dated;
import org.eeoutbox.it.classes.ValueShop.Noted;
import org.eeoutbox.it.classes.ValueShop.NotedBefore;
import org.eeoutbox.it.classes.ValueShop.NotedLater;
import org.eeoutbox.it.classes.ValueShop.Paid;
import org.eeoutbox.it.classes.ValueShop.Payment;
import org.eeoutbox.it.classes.ValueShop.Ping;
import org.eeoutbox.it.classes.ValueShop.Priced;
import org.eeoutbox.it.classes.ValueShop.PricedBefore;
import org.eeoutbox.it.classes.ValueShop.Prospect;
import org.eeoutbox.it.classes.ValueShop.Refund;
import org.eeoutbox.it.classes.ValueShop.Secret;
import org.eeoutbox.it.classes.ValueShop.SecretBefore;
import org.eeoutbox.it.classes.ValueShop.Settings;
import org.eeoutbox.it.classes.ValueShop.Shipped;
import org.eeoutbox.it.classes.ValueShop.Tagged;
import org.eeoutbox.it.classes.ValueShop.Untyped;
import org.eeoutbox.it.classes.ValueShop.View;
import org.eeoutbox.it.classes.ValueShop.Viewed;
import org.eeoutbox.it.classes.ValueShop.Visitor;
import org.eeoutbox.it.classes.ValueShop.Wrapped;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer gets the value that was sent, or the event is kept. Each library runs this. */
abstract class SentValuesContract {
    static final String KEYS = "outbox.payload.keys=k1:AAECAwQFBgcICQoLDA0ODw==";

    private final String id = UUID.randomUUID().toString();

    @Inject
    Event<Object> events;

    @Inject
    Outbox appender;

    TestOutbox outbox;

    @BeforeEach
    void forget(TestOutbox kit) {
        outbox = kit;
        ValueShop.RECEIVED.clear();
    }

    void fire(Object event) {
        outbox.inTransaction(() -> events.fire(event));
        outbox.relay();
    }

    private OutboxMessage.Builder message(String type, String json) {
        return OutboxMessage.about("order", id).channel("shop").type(type).json(json.replace('\'', '"'));
    }

    void receive(String type, String json) {
        outbox.receive(message(type, json).build());
    }

    void assertKept(Runnable delivery, String... causes) {
        int before = outbox.parked().size();
        assertThatThrownBy(delivery::run)
                .rootCause()
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContainingAll(causes);
        assertThat(ValueShop.RECEIVED).isEmpty();
        assertThat(outbox.parked()).hasSize(before + 1);
    }

    @Test
    void aRenamedFieldIsKept() {
        assertKept(() -> fire(new ChargedBefore(id, BigDecimal.TEN)), "lacks 'total'", "has 'amount'", "Upcaster");
    }

    @Test
    void aRenamedFieldOfAnEncryptedEventIsKeptWithoutItsName() {
        assertKept(() -> fire(new SecretBefore(id, "yes", null)), "lacks 'diagnosis'", "withheld");
        assertThat(last().headers().toString()).doesNotContain("remark");
    }

    @Test
    void theNullsOfAnEncryptedEventAreNoRename() {
        fire(new Secret(id, null, null));

        assertThat(ValueShop.RECEIVED).containsExactly(new Secret(id, null, null));
        assertThat(last().headers().toString()).doesNotContain("diagnosis");
    }

    @Test
    void anUpcasterMendsARename() {
        fire(new PricedBefore(id, BigDecimal.TEN, null));

        assertThat(ValueShop.RECEIVED).containsExactly(new Priced(id, BigDecimal.TEN, null));
    }

    @Test
    void aRenamedFieldThatWasNullLosesNothing() {
        fire(new ChargedBefore(id, null));

        assertThat(ValueShop.RECEIVED).containsExactly(new Charged(id, null));
    }

    @Test
    void anAddedFieldWorksInBothDirections() {
        fire(new NotedBefore(id));
        fire(new NotedLater(id, null, "new"));

        assertThat(ValueShop.RECEIVED).containsExactly(new Noted(id, null), new Noted(id, null));
    }

    @Test
    void withoutTheHeaderOnlyAMissingPrimitiveIsKept() {
        receive("noted", "{'id':'1','later':'new'}");
        receive("counted", "{'id':'1'}");
        assertThat(ValueShop.RECEIVED).containsExactly(new Noted("1", null), new Counted("1", 0));
        ValueShop.RECEIVED.clear();

        assertKept(() -> receive("counted", "{'id':'1','number':7}"), "lacks 'count'", "has 'number'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"amount_cents", "AmountCents", "amount-cents", "AMOUNT_CENTS"})
    void anotherSpellingIsKept(String name) {
        assertKept(() -> receive("viewed", "{'id':'1','" + name + "':1250}"), "spells 'amountCents' as '" + name + "'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'messageId':'m','message':{'id':'1','amountCents':1250},'host':{'id':'h'}}",
                "{'before':null,'after':{'id':'1','amount_cents':1250},'source':{'table':'orders'},'op':'c'}",
                "{'id':'m','data':{'id':'1','amountCents':1250}}",
                "{'id':'m','data':{'object':{'amountCents':1250}}}",
                "{'id':'m','payload':'{\\'amountCents\\':1250}'}",
                "{'Type':'Notification','Message':'{\\'id\\':\\'1\\',\\'amountCents\\':1250}'}"
            })
    void anEnvelopeIsKept(String json) {
        assertKept(() -> receive("viewed", json), "'amountCents'", "only inside");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'records':[{'id':'1','amountCents':1250}]}",
                "{'encoding':'base64','data':'eyJpZCI6IjEiLCJhbW91bnRDZW50cyI6MTI1MH0='}",
                "{'s3BucketName':'large','s3Key':'eyJpZCI6'}"
            })
    void aPayloadWithOnlyOtherNamesIsKept(String json) {
        assertKept(
                () -> receive("viewed", json),
                "but none of",
                "'amountCents'",
                "Declare a property that is always sent, or take a JsonObject");
    }

    @Test
    void noOtherNameOrNoPropertyIsNoEnvelope() {
        receive("viewed", "{}");
        receive("viewed", "{'other':null}");
        receive("viewed", "{'id':null,'other':1}");
        receive("pinged", "{'other':1}");
        receive("tree", "{'other':'x'}");
        receive("wrapped", "{'id':'1','gift':{'data':{'phone':'1'}}}");

        View empty = new View(null, 0, null);
        assertThat(ValueShop.RECEIVED)
                .containsExactly(
                        empty,
                        empty,
                        empty,
                        new Ping(),
                        Map.of("other", "x"),
                        new Wrapped("1", new Contact(null), null, null, null, null));
    }

    @Test
    void aPartMayHaveTheNameOfAnAbsentProperty() {
        receive("customer", "{'id':'8','employer':{'phone':'1'}}");
        fire(new CustomerBefore("8", new Contact("1"), null));

        assertThat(ValueShop.RECEIVED).containsExactly(new Customer("8", null), new Customer("8", null));
    }

    @Test
    void aFiredEventIsAnEnvelopeOnlyByBothSigns() {
        fire(new CustomerBefore(id, null, new Contact("1")));
        fire(new Visitor(id));
        assertThat(ValueShop.RECEIVED).containsExactly(new Customer(id, null), new Customer(null, null));
        ValueShop.RECEIVED.clear();

        assertKept(() -> fire(new Prospect(id, new Contact("1"))), "'phone' only inside 'data'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'is_gift':false", "'is_gift':0", "'paid':{'cents':1}"})
    void aFlagIsNoSpellingOfAPart(String member) {
        receive("wrapped", "{'id':'1'," + member + "}");

        assertThat(ValueShop.RECEIVED).containsExactly(new Wrapped("1", null, null, null, null, null));
    }

    @ParameterizedTest
    @CsvSource({"active, is_active, true", "active, is_active, 1", "isPaid, paid, true", "isBonus, is_bonus, true"})
    void anotherSpellingOfAFlagIsKept(String property, String name, String value) {
        assertKept(
                () -> receive("wrapped", "{'id':'1','" + name + "':" + value + "}"),
                "spells '" + property + "' as '" + name + "'");
    }

    @Test
    void aNullForWhatIsNowAPrimitiveIsKept() {
        assertKept(() -> fire(new CountedBefore(id, null)), "'count' was fired as null", "type int", "Upcaster");
    }

    @Test
    void aViewHasZeroForANullAndAPrimitiveTakesAWrappersValue() {
        fire(new Viewed(id, null));
        fire(new CountedBefore(id, 7));

        assertThat(ValueShop.RECEIVED).containsExactly(new View(id, 0, null), new Counted(id, 7));
    }

    @Test
    void aSetterThatRejectsAFiredNullIsNamed() {
        assertKept(() -> fire(Tagged.withNull()), "Tagged.setTags(ValueShop.java:", "was fired as null", "accept null");
    }

    @ParameterizedTest
    @CsvSource({
        "day, 31.04.2027",
        "day, 29.02.2027",
        "day, 04.31.2027",
        "time, 31.04.2027 10:00",
        "time, 04.31.2027 10:00",
        "named, 31 Juni 2027"
    })
    void aDateThatDoesNotExistIsKept(String property, String text) {
        assertKept(() -> receive("dated", "{'" + property + "':'" + text + "'}"), "its '" + property + "'");
    }

    @Test
    void aDateWithAPatternArrives() {
        receive("dated", "{'day':'29.02.2028','time':'30.04.2027 24:00','named':'31 März 2027'}");

        Date midnight = Date.from(Instant.parse("2027-05-01T00:00:00Z"));
        assertThat(ValueShop.RECEIVED)
                .containsExactly(
                        new Dated(LocalDate.of(2028, 2, 29), midnight, LocalDate.of(2027, 3, 31), null, null, null));
    }

    @Test
    void aViewOfSomeFieldsWorksWithAProducerThatOmitsZeros() {
        receive("viewed", "{'id':'1','customer':'ann','lines':[{'amountCents':1,'note':'x'}]}");
        receive("viewed", "{'id':'1','amountCents':2,'customer':{'name':'ann','note':'x'}}");

        assertThat(ValueShop.RECEIVED).containsExactly(new View("1", 0, null), new View("1", 2, null));
    }

    @Test
    void aNewerVersionIsKeptUnlessTheConsumerReadsAll() {
        outbox.receive(message("text", "{}").version(2).build());
        outbox.receive(message("any", "{'id':'1'}").version(2).build());
        outbox.receive(message("renamed", "{'id':'1','total':10}").version(2).build());
        assertThat(ValueShop.RECEIVED)
                .containsExactly("{}", new View("1", 0, null), new Priced("1", BigDecimal.TEN, null));
        ValueShop.RECEIVED.clear();

        assertKept(
                () -> outbox.receive(
                        message("viewed", "{'id':'1','cents':1}").version(2).build()),
                "has version 2",
                "reads version 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewed", "text"})
    void anotherCharsetIsKept(String type) {
        OutboxMessage latin = message(type, "{}")
                .contentType("application/json; charset=ISO-8859-1")
                .payload("{\"id\":\"Jürgen\"}".getBytes(ISO_8859_1))
                .build();

        assertKept(() -> outbox.receive(latin), "The payload");
    }

    /** As after a repair, which keeps the content type. */
    @Test
    void utf8UnderAnotherLabelArrives() {
        outbox.receive(message("viewed", "{'id':'Jürgen'}")
                .contentType("application/json; charset=ISO-8859-1")
                .build());

        assertThat(ValueShop.RECEIVED).containsExactly(new View("Jürgen", 0, null));
    }

    @Test
    void aSecondValueIsKept() {
        assertKept(() -> receive("viewed", "{'id':'1'}\n{'id':'2'}"), "further text");
    }

    @Test
    void aNullReplacesTheInitialValue() {
        Settings fired = new Settings();
        fired.id = id;
        fired.newsletter = null;
        fired.parts = List.of(new ValueShop.Option(), new ValueShop.Option());
        fired.parts.get(1).level = null;

        fire(fired);

        assertThat(ValueShop.RECEIVED)
                .singleElement()
                .usingRecursiveComparison()
                .isEqualTo(fired);
        assertThat(outbox.published(Settings.class))
                .last()
                .usingRecursiveComparison()
                .isEqualTo(fired);
    }

    @Test
    void aFieldThatTheWriterLacksHasItsInitialValue() {
        receive("set", "{'id':'1'}");

        assertThat(ValueShop.RECEIVED).singleElement().extracting("newsletter").isEqualTo(true);
    }

    @Test
    void aSubclassWhoseFieldsWouldBeLostIsKept() {
        fire(new Paid(id, new Payment()));
        assertThat(ValueShop.RECEIVED).hasSize(1);
        ValueShop.RECEIVED.clear();

        assertKept(() -> fire(new Paid(id, new CardPayment())), "'payment'", "'fee'", "subclass");
        assertThat(payloadOf(last())).contains("\"fee\":0.30");
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // Applications still have it in their events.
    void aDateIsInRfc3339() {
        Date at = Date.from(Instant.parse("2027-01-05T10:15:30.123Z"));
        Shipped fired = new Shipped(id, at, List.of(at), "2027-01-05T10:15:30Z[UTC]");

        fire(fired);

        assertThat(payloadOf(last()))
                .containsOnlyOnce("[UTC]")
                .containsPattern("\"at\":\"2027-01-05T10:15:30.123(Z|\\+00:00)\"");
        assertThat(ValueShop.RECEIVED).containsExactly(fired);
    }

    @Test
    void aConstructorThatRejectsAValueIsNamed() {
        assertKept(
                () -> receive("refunded", "{'id':'1','cents':-1}"),
                Refund.class.getName() + ".<init>(ValueShop.java:",
                "IllegalArgumentException");
    }

    @Test
    void anEntityBehindObjectFailsTheFire() {
        assertThatThrownBy(() -> fire(new Untyped(id, List.of(new Account()), null)))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContainingAll("JPA entity", Account.class.getName());

        fire(new Untyped(id, "text", new Account()));
        assertThat(payloadOf(last())).doesNotContain("passwordHash");
    }

    @Test
    void hugeNumbersAndDeepNestingAreKeptAtOnce() {
        assertKept(() -> receive("charged", "{'id':'1','total':" + "9".repeat(300_000) + "}"), "more than 1000 digits");
        assertKept(
                () -> outbox.receive(message("charged", "{'total':'" + "9".repeat(1_001) + "'}")
                        .aggregateId(id + 1)
                        .build()),
                "1000 digits");
        assertKept(
                () -> outbox.receive(message("viewed", "{'x':" + "[".repeat(100_000) + "}")
                        .aggregateId(id + 2)
                        .build()),
                "900 levels");
    }

    @Test
    void appendAndAConsumerOfTextParseNothing() {
        String deep = "[".repeat(100_000) + "]".repeat(100_000);
        for (String data : List.of("9".repeat(300_000), deep)) {
            OutboxMessage message =
                    message("text", "{'specversion':'1.0','data':" + data + "}").build();
            ValueShop.RECEIVED.clear();

            outbox.inTransaction(() -> appender.append(message));
            outbox.relay();
            outbox.receive(message);

            assertThat(ValueShop.RECEIVED).containsExactly(payloadOf(message), payloadOf(message));
        }
    }

    OutboxMessage last() {
        List<OutboxMessage> all = outbox.committed();
        return all.get(all.size() - 1);
    }

    static String payloadOf(OutboxMessage message) {
        return new String(message.payload().orElseThrow(), UTF_8);
    }
}
