package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier;

/** Writes the table effect, unless the tables poison or failure list the event. */
@ApplicationScoped
public class Effects implements FailureClassifier {
    @PersistenceContext
    EntityManager em;

    @Transactional
    public void add(String consumer, String account, int number) {
        String node = ConfigProvider.getConfig().getValue("node", String.class);
        if (isListed("poison WHERE consumer", consumer, account, number)) {
            throw new IllegalArgumentException("Poison.");
        }
        if (isListed("failure WHERE node", node, account, number)) {
            throw new IllegalStateException("Not on this node.");
        }
        em.createNativeQuery("INSERT INTO effect (consumer, account, number, node) VALUES (?1, ?2, ?3, ?4)")
                .setParameter(1, consumer)
                .setParameter(2, account)
                .setParameter(3, number)
                .setParameter(4, node)
                .executeUpdate();
    }

    private boolean isListed(String tableAndColumn, String value, String account, int number) {
        return !em.createNativeQuery("SELECT 1 FROM " + tableAndColumn + " = ?1 AND account = ?2 AND number = ?3")
                .setParameter(1, value)
                .setParameter(2, account)
                .setParameter(3, number)
                .getResultList()
                .isEmpty();
    }

    /** Poison is quarantined at once. Anything else is retried until a node succeeds. */
    @Override
    public Trouble classify(OutboxEvent event, Throwable cause) {
        return cause instanceof IllegalArgumentException ? Trouble.PERMANENT : Trouble.UNKNOWN;
    }
}
