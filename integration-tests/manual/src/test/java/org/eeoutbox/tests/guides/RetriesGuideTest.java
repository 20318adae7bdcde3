package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.guides.Output.assertThrown;
import static org.eeoutbox.tests.guides.Tutorial.TOTAL;

import jakarta.validation.ValidationException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RetriesGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/retries.md", "", "## Parking");

    private static Project shop() throws IOException {
        return new Project()
                .java(PAGE.java("class Mailer"))
                .java(Tutorial.FAKE_MAIL_PROVIDER)
                .properties(Guide.quote("guide/05-failures.md", "properties", "The mailer tries"));
    }

    @Test
    void theExceptionDecidesBetweenQuarantineAndAWait() throws Exception {
        try (Application shop =
                shop().properties(PAGE.properties("permanent-failures")).deploy()) {
            shop.startNode();
            shop.call("FakeMailProvider", "respondWith", 422);
            shop.call("Orders", "place", ONE);
            shop.assertPrinted("""
                    SEVERE OUTBOX-217 Event 01a2bfbf-4f31-7a52-9c0e-5d7b21c6e8a4 (order.placed, sequence 1) of channel 'orders' failed in the consumer 'mailer' and is in quarantine after 1 attempt (PermanentFailureException). Inspect it with 'outboxctl show 01a2bfbf-4f31-7a52-9c0e-5d7b21c6e8a4', then retry, repair or discard it.
                    """);
            assertThat(shop.printed()).containsOnlyOnce("mail for 1: 422");

            shop.call("FakeMailProvider", "failWith", new ValidationException("No address"));
            shop.call("Orders", "place", TOTAL);
            shop.assertRows("SELECT attempts FROM outbox_quarantine", "1", "1");

            shop.call("FakeMailProvider", "respondWith", 429);
            shop.call("Orders", "place", TEN);
            shop.assertPrinted("""
                    WARNING OUTBOX-338 The consumer 'mailer' (shop.Mailer.on) has asked to get event 01a2bfbf-5017-73be-b307-16030e24dcce (order.placed, sequence 1) of channel 'orders' again in 30 s. The later events of its aggregate wait too. Cause: org.eeoutbox.RetryAfterException: The provider limits our rate.
                    """);
            shop.assertSession("""
                    $ outboxctl find --state waiting
                    ID                                    CHANNEL  CONSUMER  AGGREGATE                                   SEQUENCE  TYPE          SINCE                        WAITING                                        ATTEMPTS  ERROR
                    01a2bfbf-4f53-7b1e-9c0d-3e5a7d214b68  orders   mailer    order c4a8420e-63a9-4e91-bdd7-7a42995e1513  1         order.placed  2026-12-29T03:01:55.907574Z  retry-after, due at 2026-12-29T03:02:25.925077Z  0         retry-after: shop.Mailer.on: org.eeoutbox.RetryAfterException: The provider limits our rate.
                    """);

            shop.call("FakeMailProvider", "failWith", new UncheckedIOException(new ConnectException()));
            shop.call("Orders", "place", TOTAL);
            shop.eventually(() -> assertThat(shop.outboxctl("outboxctl find --state waiting"))
                    .containsPattern("retry-after, due at .*ConnectException"));
            shop.assertRows("SELECT COUNT(*) FROM invoice", "4");
        }
    }

    @Test
    void theMetadataHasTheAttemptAndTheAge() throws Exception {
        Project project = shop().properties("outbox.consumer.orders@mailer.attempts.max=3")
                .edit("Mailer", "package shop;", "package shop; import java.time.Instant;")
                .edit(
                        "Mailer",
                        "public void on(OrderPlaced order) {",
                        "public void on(OrderPlaced order, org.eeoutbox.EventMetadata metadata) {\n"
                                + PAGE.java("a day late")
                                + PAGE.java("isLastAttempt"));
        try (Application shop = project.deploy()) {
            shop.call("FakeMailProvider", "respondWith", 503);
            shop.call("Orders", "place", TEN);
            assertThatThrownBy(shop.outbox()::relay).isInstanceOf(ConsumerFailedException.class);
            for (int attempt = 1; attempt <= 3; attempt++) {
                assertThatThrownBy(shop.outbox()::relay).isInstanceOf(ConsumerFailedException.class);
            }
            assertThat(shop.printed())
                    .filteredOn(line -> line.startsWith("attempt"))
                    .isEqualTo(PAGE.block("text", "last: true").lines().toList());
            assertThat(shop.outbox().quarantined()).hasSize(1);

            shop.call("Orders", "place", ONE);
            shop.execute("UPDATE outbox_event SET occurred_at = occurred_at - INTERVAL '25' HOUR");

            assertThatThrownBy(shop.outbox()::relay).hasMessageContaining("The mail is a day late.");
            assertThat(shop.outbox().quarantined()).hasSize(2);
        }
    }

    @Test
    void aMisspeltConsumerFailsTheDeployment() throws Exception {
        Project project = shop().properties("outbox.consumer.orders@mailr.attempts.max=3");

        assertThrown("""
                    'outbox.consumer.orders@mailr.attempts.max' names no consumer of the channel 'orders', which has [billing, mailer]. … Did you mean 'outbox.consumer.orders@mailer.attempts.max'?
                    """, project::deploy);
    }
}
