package org.eeoutbox.jms;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.Utf8Text;
import org.jspecify.annotations.Nullable;

/** What the relay hands to the connector. Only a session can turn it into a JMS message. */
record OutgoingEvent(
        String destination,
        Map<String, String> properties,
        OutboxMessage content,
        @Nullable String duplicateId) {

    /** Artemis's. Other providers pass it on as an ordinary property. */
    static final String DUPLICATE_ID = "_AMQ_DUPL_ID";

    Message toMessage(Session session, boolean preferText) throws JMSException {
        byte[] payload = content.payload().orElse(null);
        Message message = payload == null ? session.createMessage() : withBody(session, payload, preferText);
        message.setJMSType(content.type());
        for (Map.Entry<String, String> property : properties.entrySet()) {
            message.setStringProperty(property.getKey(), property.getValue());
        }
        if (payload != null) {
            message.setStringProperty(PropertyNames.ofAttribute("datacontenttype"), content.contentType());
        }
        if (duplicateId != null) {
            message.setStringProperty(DUPLICATE_ID, duplicateId);
        }
        return message;
    }

    private static Message withBody(Session session, byte[] payload, boolean preferText) throws JMSException {
        // An encrypted or binary payload survives only as bytes.
        Optional<String> text = preferText ? Utf8Text.of(payload) : Optional.empty();
        if (text.isPresent()) {
            return session.createTextMessage(text.get());
        }
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(payload);
        return message;
    }

    /** Without headers or payload, since Reactive Messaging may log it. */
    @Override
    public String toString() {
        return "event " + properties.get(PropertyNames.ofAttribute("id"));
    }
}
