package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.net.URI;
import java.time.Duration;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;

/** Commits on its own, because the call that adds a hold then fails. */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class WebhookHolds {

    static final long GONE = Long.MAX_VALUE;

    @PersistenceContext
    EntityManager em;

    /** Throws while the endpoint wants no requests. */
    public void check(URI url) {
        Long until = em.createQuery("SELECT MAX(h.untilMillis) FROM WebhookHold h WHERE h.url = :url", Long.class)
                .setParameter("url", url.toString())
                .getSingleResult();
        if (until == null) {
            return;
        }
        if (until == GONE) {
            throw new PermanentFailureException("Not sent: the webhook's endpoint is gone (410). See webhook_hold.");
        }
        long left = until - System.currentTimeMillis();
        if (left > 0) {
            throw new RetryAfterException("The webhook's endpoint has asked for a wait.", Duration.ofMillis(left));
        }
    }

    public void add(URI url, long untilMillis) {
        em.createQuery("DELETE FROM WebhookHold h WHERE h.untilMillis < :now")
                .setParameter("now", System.currentTimeMillis())
                .executeUpdate();
        WebhookHold hold = new WebhookHold();
        hold.url = url.toString();
        hold.untilMillis = untilMillis;
        em.persist(hold);
    }
}
