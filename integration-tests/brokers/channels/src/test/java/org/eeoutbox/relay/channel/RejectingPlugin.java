package org.eeoutbox.relay.channel;

import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerPlugin;
import org.apache.activemq.artemis.core.transaction.Transaction;

/** Makes Artemis reject messages with the property {@code refuse}. */
public final class RejectingPlugin implements ActiveMQServerPlugin {
    @Override
    public void beforeSend(
            ServerSession session, Transaction tx, Message message, boolean direct, boolean noAutoCreateQueue)
            throws ActiveMQException {
        if (message.getObjectProperty("refuse") != null) {
            throw new ActiveMQException("This broker does not take such messages.");
        }
    }
}
