package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = SealedAccounts.Account.class,
        config = {SealedAccounts.KEYS, "outbox.payload.encrypt-siblings=false"})
class PlainSiblingTest extends SealedAccounts {

    @Test
    void theSiblingIsPlainTextOnRequest(TestOutbox outbox) {
        assertThat(contentTypes(outbox)).containsExactly(AesGcmProtector.CONTENT_TYPE, "application/json");
    }
}
