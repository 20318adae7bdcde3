package shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.Idempotent;

/** Fails at its first message, after it has written the effect. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "jms/orders"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class Billing implements MessageListener {
    private static final AtomicBoolean FAILED = new AtomicBoolean();

    @PersistenceContext
    EntityManager em;

    @Override
    @Idempotent("billing")
    public void onMessage(Message message) {
        try {
            em.persist(Effect.of("billing", message.getStringProperty("ce_subject")));
            em.flush();
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
        if (!FAILED.getAndSet(true)) {
            throw new IllegalStateException("The first delivery fails.");
        }
    }
}
