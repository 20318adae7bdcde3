package org.eeoutbox.lab.brokers;

import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerPlugin;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.apache.activemq.artemis.journal.ActiveMQJournalBundle;
import org.jspecify.annotations.Nullable;

/** Plugins that run in the Artemis process, so that it can fail in the same ways as the other brokers. */
public final class ArtemisPlugins {

    private ArtemisPlugins() {}

    /** Stops the embedded broker on SIGTERM, as the standalone distribution does. */
    public static final class GracefulShutdown implements ActiveMQServerPlugin {
        @Override
        public void registered(ActiveMQServer server) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                try {
                    server.stop();
                } catch (Exception e) {
                    throw new IllegalStateException("Cannot stop Artemis", e);
                }
            }));
        }
    }

    /** Artemis accepts bodies of any size. This rejects large ones with its own error for oversized properties. */
    public static final class SizeLimit implements ActiveMQServerPlugin {
        @Override
        public void beforeSend(
                ServerSession session,
                @Nullable Transaction transaction,
                Message message,
                boolean direct,
                boolean noAutoCreateQueue)
                throws ActiveMQException {
            long size = message.getWholeMessageSize();
            if (size > BrokerOptions.MAX_MESSAGE_BYTES) {
                ActiveMQException tooLarge =
                        ActiveMQJournalBundle.BUNDLE.recordLargerThanStoreMax(size, BrokerOptions.MAX_MESSAGE_BYTES);
                if (transaction != null) {
                    // A transacted send gets no reply, so the commit has to fail.
                    transaction.markAsRollbackOnly(tooLarge);
                }
                throw tooLarge;
            }
        }
    }
}
