package org.eeoutbox.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.inject.Inject;
import java.util.List;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class ReceiptsTest {

    @Inject
    ReceiptsResource receipts;

    @Test
    void anInvalidAddressIsQuarantinedAndBlocksLaterReceipts(TestOutbox outbox) {
        receipts.request("bob", List.of("one@example.org", "two.example.org", "three@example.org"));

        assertThatThrownBy(outbox::relay).hasRootCauseMessage("The email address has no @");

        assertThat(outbox.quarantined()).hasSize(1);
        assertThat(receipts.sent("bob")).containsExactly("one@example.org");
    }
}
