package org.eeoutbox.console.mdb;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.json.Json;
import jakarta.json.JsonReader;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.StringReader;
import org.eeoutbox.Idempotent;

/** Throws for an empty currency. One that is too long for its column fails only at the commit. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "jms/orders"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
@SuppressWarnings("NullAway.Init") // The container injects the field.
public class Billing implements MessageListener {

    @PersistenceContext
    EntityManager em;

    @Override
    @Idempotent("billing")
    public void onMessage(Message message) {
        Invoice invoice = new Invoice();
        try (JsonReader reader = Json.createReader(new StringReader(message.getBody(String.class)))) {
            invoice.currency = reader.readObject().getString("currency");
        } catch (JMSException e) {
            throw new EJBException(e);
        }
        if (invoice.currency.isEmpty()) {
            throw new IllegalArgumentException("The order has no currency.");
        }
        em.persist(invoice);
    }
}
