package org.eeoutbox.tests.inbox;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.inbox.Bookkeeping.Books;
import org.eeoutbox.tests.inbox.Bookkeeping.Deposit;
import org.jspecify.annotations.NullMarked;

/** {@link Bookkeeping} in container-managed transactions. */
@NullMarked
@Stateless
public class BookkeepingEjb {

    @Inject
    Books books;

    @Incoming(Bookkeeping.CHANNEL)
    @Idempotent("ejb")
    public void required(@ConsumedEvent(type = "ejb") Deposit deposit) {
        books.book(deposit);
    }

    @Incoming(Bookkeeping.CHANNEL)
    @Idempotent("requires-new")
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void requiresNew(@ConsumedEvent(type = "requires-new") Deposit deposit) {
        books.book(deposit);
    }
}
