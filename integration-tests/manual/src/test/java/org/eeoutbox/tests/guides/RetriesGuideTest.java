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
    static final Guide PAGE = new Guide("retries.md");

    private static Project shop() throws IOException {
        return new Project()
                .java(PAGE.java("class Mailer"))
                .java(Tutorial.FAKE_MAIL_PROVIDER)
                .properties(PAGE.properties("on-failure"));
    }

    @Test
    void theExceptionDecidesBetweenQuarantineAndAWait() throws Exception {
        try (Application shop =
                shop().properties(PAGE.properties("permanent-failures")).deploy()) {
            shop.startNode();
            shop.call("FakeMailProvider", "respondWith", 422);
            shop.call("Orders", "place", ONE);
            shop.assertPrinted(PAGE.block("text", "OUTBOX-217"));
            assertThat(shop.printed()).containsOnlyOnce("mail for 1: 422");

            shop.call("FakeMailProvider", "failWith", new ValidationException("No address"));
            shop.call("Orders", "place", TOTAL);
            shop.assertRows("SELECT attempts FROM outbox_quarantine", "1", "1");

            shop.call("FakeMailProvider", "respondWith", 429);
            shop.call("Orders", "place", TEN);
            shop.assertPrinted(PAGE.block("text", "OUTBOX-338"));
            shop.assertSession(PAGE.block("console", "outboxctl find"));

            shop.call("FakeMailProvider", "failWith", new UncheckedIOException(new ConnectException()));
            shop.call("Orders", "place", TOTAL);
            shop.eventually(() -> assertThat(shop.outboxctl("outboxctl find --state waiting"))
                    .containsPattern("retry-after until .*ConnectException"));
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
            shop.outbox().enableParking();
            shop.call("FakeMailProvider", "respondWith", 503);
            shop.call("Orders", "place", TEN);
            shop.outbox().relay();
            for (int attempt = 1; attempt <= 3; attempt++) {
                assertThatThrownBy(shop.outbox()::relay).isInstanceOf(ConsumerFailedException.class);
            }
            assertThat(shop.printed())
                    .filteredOn(line -> line.startsWith("attempt"))
                    .isEqualTo(PAGE.block("text", "last: true").lines().toList());
            assertThat(shop.outbox().quarantined()).hasSize(1);

            shop.call("Orders", "place", ONE);
            shop.execute("UPDATE outbox_event SET occurred_at = occurred_at - INTERVAL '25' HOUR");
            shop.outbox().relay();
            assertThatThrownBy(shop.outbox()::relay).hasMessageContaining("The mail is a day late.");
            assertThat(shop.outbox().quarantined()).hasSize(2);
        }
    }

    @Test
    void aMisspeltConsumerFailsTheDeployment() throws Exception {
        Project project = shop().properties("outbox.consumer.orders@mailr.attempts.max=3");

        assertThrown(PAGE.block("text", "mailr"), project::deploy);
    }
}
