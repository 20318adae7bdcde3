package org.eeoutbox.tests.guides;

import java.math.BigDecimal;
import java.util.Base64;
import java.util.UUID;

/** The values and frames that the tests of several guides share. */
final class Tutorial {
    /** The order of the pages' output. */
    static final UUID ORDER = UUID.fromString("7c9e6679-7425-40de-944b-e07fc1f90ae7");

    static final BigDecimal TOTAL = new BigDecimal("19.99");

    /** Billing's effects, in their order. */
    static final String INVOICES = "SELECT total FROM invoice ORDER BY id";

    /** The bean around a page's consumer method. */
    static final String BILLING =
            "@ApplicationScoped public class Billing { @PersistenceContext EntityManager em; %s }";

    /** The settings with which the shop reads its own topic. */
    static final String KAFKA = Guide.quote("topics/brokers/kafka.md", "properties", "orders-loopback");

    /** Keeps a test from waiting seconds for a retry. */
    static final String SHORT_DELAYS = "outbox.attempts.min-delay=10ms";

    /** A value for {@code outbox.payload.keys}, without its name. */
    static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    /** Implements the interface of the mailer in topics/retries.md. */
    static final String FAKE_MAIL_PROVIDER = """
            @ApplicationScoped
            public class FakeMailProvider implements Mailer.MailProvider {
                private volatile int status = 200;
                private volatile RuntimeException failure;

                public void respondWith(int status) { this.status = status; failure = null; }
                public void failWith(RuntimeException failure) { this.failure = failure; }

                public int send(OrderPlaced order) {
                    if (failure != null) throw failure;
                    System.out.println("mail for " + order.total() + ": " + status);
                    return status;
                }
            }
            """;

    private Tutorial() {}
}
