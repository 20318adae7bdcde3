package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.math.BigDecimal;
import java.sql.SQLException;
import org.eeoutbox.OutboxPayloadException;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What a refused event does to its transaction with {@code outbox.defaults=4}. */
@NullMarked
@ArquillianTest
@SuppressWarnings("NullAway.Init")
class CaptureOnSet4IT extends CapturedRows {

    @Inject
    Shop shop;

    @Inject
    UserTransaction transaction;

    @Deployment
    static WebArchive war() {
        return CaptureContract.application().config("outbox.defaults", "4").build();
    }

    @Test
    void whoCatchesARefusalCommitsWithoutThatEvent() throws Exception {
        transaction.begin();
        shop.fireWithoutTransaction(new OrderPlaced("1", BigDecimal.ONE, "kept"));
        assertThatThrownBy(() -> shop.fireWithoutTransaction(new Unserialisable()))
                .isInstanceOf(OutboxPayloadException.class);
        transaction.commit();
        assertThat(onlyRow().payload()).contains("kept");
    }

    @Test
    void anEventThatIsRefusedInABeforeCompletionObserverRollsBack() throws SQLException {
        assertThatThrownBy(() -> shop.nudge(" ")).hasStackTraceContaining("Rollback");
        assertNothing();
    }
}
