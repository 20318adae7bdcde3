package org.eeoutbox.jms;

import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.transaction.UserTransaction;
import java.util.Objects;
import javax.naming.InitialContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs one transaction after another, on one thread. A resource adapter's factory refuses or ignores transacted sessions
 * in a server, so it gets a JTA transaction and a connection from the pool each time. Any other
 * factory keeps one transacted session.
 */
final class JmsClient {

    /** Long, since a consumer may be retried while its message's transaction is open. */
    private static final int JTA_TIMEOUT_SECONDS = 3600;

    private final JmsSettings settings;
    private @Nullable Provider provider;
    private @Nullable UserTransaction jta;
    private @Nullable Connection connection;
    private @Nullable Session session;
    private boolean logged;

    JmsClient(JmsSettings settings) {
        this.settings = settings;
    }

    Session begin() throws Exception {
        if (provider().isManaged()) {
            UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
            transaction.setTransactionTimeout(JTA_TIMEOUT_SECONDS);
            transaction.begin();
            jta = transaction;
        }
        return beginWithoutJta();
    }

    /** With a pooled factory, each send is then committed before it returns. */
    Session beginWithoutJta() throws JMSException {
        if (session == null) {
            boolean local = !provider().isManaged();
            connection = provider().connect();
            session = connection.createSession(local, local ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
            if (!logged) {
                logged = true;
                JmsLog.connected(settings, local ? "local" : "JTA");
            }
        }
        return session;
    }

    Destination destination(String name) throws JMSException {
        return provider().destination(Objects.requireNonNull(session), name);
    }

    void startDelivery() throws JMSException {
        Objects.requireNonNull(connection).start();
    }

    void commit() throws Exception {
        if (!provider().isManaged()) {
            Objects.requireNonNull(session).commit();
            return;
        }
        disconnect();
        if (jta != null) {
            jta.commit();
            jta = null;
        }
    }

    /** Rolls back and disconnects. The next transaction looks the factory up again, in case it was redeployed. */
    void reset() {
        quietly(this::disconnect);
        if (jta != null) {
            quietly(jta::rollback);
        }
        jta = null;
        provider = null;
    }

    private void disconnect() throws JMSException {
        Connection open = connection;
        connection = null;
        session = null;
        if (open != null) {
            open.close();
        }
    }

    private Provider provider() throws JMSException {
        if (provider == null) {
            provider = new Provider(settings);
        }
        return provider;
    }

    private static void quietly(AutoCloseable step) {
        try {
            step.close();
        } catch (Exception alreadyEnded) {
            // The caller reports the failure that broke the connection or the transaction.
        }
    }
}
