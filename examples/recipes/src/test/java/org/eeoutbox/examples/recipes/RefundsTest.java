package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.json.bind.JsonbBuilder;
import jakarta.ws.rs.ClientErrorException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.eeoutbox.examples.recipes.Refunds.NewRefund;
import org.eeoutbox.examples.recipes.Refunds.RefundRequested;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class RefundsTest {

    private static final Caller ALICE = new Caller("alice");
    private static final String REFUND = "{\"orderId\":42,\"cents\":500}";

    @Inject
    Refunds refunds;

    @Inject
    IdempotentRequests requests;

    @Inject
    TestOutbox outbox;

    @Resource
    DataSource database;

    @Test
    void aKeyStandsForOneRequestUntilBothOfItsRowsAreGone() throws SQLException {
        String first = refunds.request(ALICE, "k", REFUND);

        assertThat(refunds.request(ALICE, "k", REFUND)).isEqualTo(first);
        assertRefused(422, () -> refunds.request(ALICE, "k", REFUND.replace("500", "501")));
        assertRefused(
                422, () -> requests.once(ALICE.getUserPrincipal(), "k", "POST vouchers", REFUND, () -> "voucher"));

        Rows.change(database, "DELETE FROM outbox_inbox");
        assertThat(refunds.request(ALICE, "k", REFUND)).isEqualTo(first);

        Rows.change(database, "DELETE FROM stored_response");
        assertRefused(410, () -> refunds.request(ALICE, "k", REFUND));
        assertThat(refundIds())
                .singleElement()
                .satisfies(id -> assertThat(first).contains(id));

        Rows.change(database, "DELETE FROM outbox_inbox");
        assertThat(refunds.request(ALICE, "k", REFUND)).isNotEqualTo(first);
        assertThat(refundIds()).hasSize(2);
    }

    @Test
    void spacingAndTheOrderOfMembersDoNotCountButThatOfAnArrayDoes() {
        // "Aa" and "BB" have the same hash code, so a HashMap keeps them in the order in which they came.
        String first = once("{\"items\":[{\"Aa\":1,\"BB\":null},2]}");

        assertThat(once("{ \"items\": [{\"BB\": null, \"Aa\": 1}, 2] }")).isEqualTo(first);
        assertRefused(422, () -> once("{\"items\":[2,{\"Aa\":1,\"BB\":null}]}"));
    }

    /** Users' tables hold fingerprints that were made from the parsed record. */
    @Test
    void aRequestWithAllFieldsHasTheFingerprintOfItsRecord() throws Exception {
        String json = JsonbBuilder.create().toJson(List.of("POST refunds", new NewRefund(42, 500)));
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(json.getBytes(StandardCharsets.UTF_8));

        refunds.request(ALICE, "k", REFUND);

        assertThat(Rows.of(database, "SELECT fingerprint FROM stored_response"))
                .containsExactly(HexFormat.of().formatHex(hash));
    }

    private String once(String body) {
        return requests.once(ALICE.getUserPrincipal(), "k", "POST orders", body, UUID::randomUUID);
    }

    @Test
    void aConcurrentRequestGetsTheFirstOnesResponseOrTakesItsPlace() throws Exception {
        AtomicReference<String> first = new AtomicReference<>();
        String second = Race.run(
                database,
                outbox::inTransaction,
                () -> first.set(refunds.request(ALICE, "commits", REFUND)),
                () -> refunds.request(ALICE, "commits", REFUND));
        String successor = Race.run(
                database,
                outbox::inRolledBackTransaction,
                () -> refunds.request(ALICE, "rolls back", REFUND),
                () -> refunds.request(ALICE, "rolls back", REFUND));

        assertThat(second).isEqualTo(first.get());
        assertThat(refundIds())
                .zipSatisfy(
                        List.of(second, successor),
                        (id, response) -> assertThat(response).contains(id));
    }

    @Test
    void keysAreAnyTextAndBelongToTheirCaller() {
        List<String> keys = List.of("k", "K", "k ", "'; --", "\",\"", "\0", "ü😀", "k".repeat(9000));
        for (String key : keys) {
            assertThat(refunds.request(ALICE, key, REFUND)).isEqualTo(refunds.request(ALICE, key, REFUND));
        }
        refunds.request(new Caller("bob"), "k", REFUND);
        refunds.request(new Caller("a:b"), "c", REFUND);
        refunds.request(new Caller("a"), "b:c", REFUND);
        refunds.request(new Caller("a:"), "bc", REFUND);

        assertThat(refundIds()).hasSize(keys.size() + 4);
    }

    @Test
    void aRequestThatFailsFiresNothingAndLeavesItsKeyFree() {
        assertRefused(403, () -> refunds.request(new Caller(null), "k", REFUND));
        assertRefused(400, () -> refunds.request(ALICE, null, REFUND));
        assertRefused(400, () -> refunds.request(ALICE, " ", REFUND));
        for (String body : List.of("", " ", "null", "{", "[]", "{}", "{\"orderId\":\"x\"}")) {
            assertRefused(400, () -> refunds.request(ALICE, "k", body));
        }
        assertRefused(400, () -> refunds.request(ALICE, "k", REFUND.replace("500", "0")));
        assertRefused(
                409,
                () -> requests.once(ALICE.getUserPrincipal(), "k", "POST refunds", REFUND, () -> {
                    throw IdempotentRequests.error(409, "The order is not paid.");
                }));
        assertThat(refundIds()).isEmpty();

        refunds.request(ALICE, "k", REFUND);
        assertThat(refundIds()).hasSize(1);
    }

    private static void assertRefused(int status, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        ClientErrorException.class,
                        e -> assertThat(e.getResponse().getStatus()).isEqualTo(status));
    }

    private List<String> refundIds() {
        return outbox.committed(RefundRequested.class).stream()
                .map(refund -> refund.refundId().toString())
                .toList();
    }
}
