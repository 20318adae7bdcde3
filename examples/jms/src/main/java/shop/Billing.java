package shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:global/jms/orders"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class Billing implements MessageListener {
    @PersistenceContext
    EntityManager em;

    @Override
    public void onMessage(Message message) {
        try {
            em.persist(Invoice.of(OrderPlaced.parse(message.getBody(String.class))));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
