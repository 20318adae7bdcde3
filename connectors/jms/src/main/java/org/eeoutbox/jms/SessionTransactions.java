package org.eeoutbox.jms;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Queue;
import jakarta.jms.Session;

/**
 * What commits and rolls back the work of a connection factory's sessions.
 *
 * <p>The connector uses JTA with a pooled XA factory, and otherwise local transactions. An incoming channel on a pooled factory
 * without any transactions fails the deployment. If the broker is unavailable at that time, the channel instead receives nothing
 * and logs OUTBOX-502.
 */
enum SessionTransactions {
    /** The JTA transaction, in which the server enlists the session. */
    JTA("JTA"),
    /** The session itself. */
    LOCAL("local"),
    /** Nothing: a send is final when it returns, and a message is acked as it is received. */
    NONE("no");

    private final String word;

    SessionTransactions(String word) {
        this.word = word;
    }

    /**
     * Examines a pooled connection within a JTA transaction, which the caller rolls back. A pool may be configured not to
     * enlist its connections, and no standard method reports that.
     */
    static SessionTransactions of(Connection connection) throws JMSException {
        Session session;
        try {
            session = connection.createSession(true, Session.SESSION_TRANSACTED);
        } catch (JMSException refusedOutsideJta) {
            session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
        }
        if (session.getTransacted()) {
            return rollsBackItself(session) ? LOCAL : JTA;
        }
        return defersSends(session) ? JTA : NONE;
    }

    private static boolean rollsBackItself(Session session) {
        try {
            session.rollback();
            return true;
        } catch (JMSException enlisted) {
            return false;
        }
    }

    /** Some providers do not call an enlisted session transacted. */
    private static boolean defersSends(Session session) throws JMSException {
        try {
            Queue queue = session.createTemporaryQueue();
            session.createProducer(queue).send(session.createMessage());
            return !session.createBrowser(queue).getEnumeration().hasMoreElements();
        } catch (JMSSecurityException noEvidence) {
            return false;
        }
    }

    /** As in "with local transactions". */
    String word() {
        return word;
    }
}
