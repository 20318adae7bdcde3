package org.eeoutbox.jms;

import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.transaction.UserTransaction;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.naming.InitialContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs one transaction after another, on one thread. A resource adapter's factory refuses or ignores transacted sessions
 * in a server, so it gets a JTA transaction and a connection from the pool each time. Any other
 * factory keeps one transacted session.
 */
final class JmsClient {

    /** It calls itself "Eclipse OpenMQ(tm)" or "Message Queue", depending on how it is packaged. */
    private static final Pattern OPEN_MQ = Pattern.compile("OpenMQ|^Message Queue$");

    private static final int OPEN_MQ_MAX_RECEIVES = 100;

    private final JmsSettings settings;
    private final QueueDurability durability = new QueueDurability();
    private @Nullable Provider provider;
    private @Nullable SessionTransactions transactions;
    private @Nullable SessionTransactions logged;
    private @Nullable UserTransaction jta;
    private @Nullable Connection connection;
    private @Nullable Session session;
    private boolean transacted;

    JmsClient(JmsSettings settings) {
        this.settings = settings;
    }

    /** Call it between transactions. It connects if the factory is pooled and has not been examined since a reset. */
    SessionTransactions transactions() throws Exception {
        if (transactions == null) {
            transactions = provider().isManaged() ? examinePool() : SessionTransactions.LOCAL;
        }
        return transactions;
    }

    private SessionTransactions examinePool() throws Exception {
        beginJta();
        try {
            connection = provider().connect();
            return SessionTransactions.of(connection);
        } finally {
            rollBackAndDisconnect();
        }
    }

    Session begin() throws Exception {
        SessionTransactions kind = transactions();
        if (provider().isManaged()) {
            beginJta();
        }
        return open(kind, kind == SessionTransactions.LOCAL);
    }

    /** With a pooled factory, each send is then committed before it returns. */
    Session beginWithoutJta() throws Exception {
        return open(transactions(), !provider().isManaged());
    }

    private void beginJta() throws Exception {
        UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
        transaction.setTransactionTimeout((int) settings.transactionTimeout.toSeconds());
        transaction.begin();
        jta = transaction;
    }

    private Session open(SessionTransactions kind, boolean local) throws JMSException {
        if (session == null) {
            connection = provider().connect();
            session = connection.createSession(local, local ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
            transacted = local;
            if (logged != kind) {
                logged = kind;
                JmsLog.CONNECTED.log(settings.channel, settings.factory, kind.word());
            }
        }
        return session;
    }

    boolean isInJta() {
        return jta != null;
    }

    /**
     * Call it within a transaction. No client can read OpenMQ's {@code imq.transaction.consumer.maxNumMsgs}, so this assumes its
     * default, unless the application may depend on having raised it.
     */
    int maxReceivesPerTransaction() throws JMSException {
        String name = Objects.requireNonNull(connection).getMetaData().getJMSProviderName();
        boolean limited =
                OPEN_MQ.matcher(String.valueOf(name)).find() && !settings.mayAwaitMoreThan(OPEN_MQ_MAX_RECEIVES);
        return limited ? OPEN_MQ_MAX_RECEIVES : Integer.MAX_VALUE;
    }

    Destination destination(String name) throws JMSException {
        return provider().destination(Objects.requireNonNull(session), name);
    }

    /** Fails if the destination is a queue that is known not to be durable. */
    MessageProducer persistentProducer(String name) throws JMSException {
        Session open = Objects.requireNonNull(session);
        Destination destination = destination(name);
        MessageProducer producer = open.createProducer(destination);
        durability.require(open, destination, name);
        producer.setDeliveryMode(DeliveryMode.PERSISTENT);
        return producer;
    }

    void startDelivery() throws JMSException {
        Objects.requireNonNull(connection).start();
    }

    void commit() throws Exception {
        if (transacted) {
            Objects.requireNonNull(session).commit();
        }
        if (provider().isManaged()) {
            disconnect();
            if (jta != null) {
                jta.commit();
                jta = null;
            }
        }
    }

    /** Rolls back and disconnects. The next transaction looks the factory up again, in case it was redeployed. */
    void reset() {
        rollBackAndDisconnect();
        durability.forget();
        provider = null;
        transactions = null;
    }

    /**
     * In this order: when a consumer closes, Artemis gives its prefetched messages and its groups to other consumers,
     * which would overtake the messages that are still in the transaction.
     */
    private void rollBackAndDisconnect() {
        boolean interrupted = Thread.interrupted(); // Otherwise the provider does not wait for the rollback.
        if (transacted && session != null) {
            quietly(session::rollback);
        }
        if (jta != null) {
            quietly(jta::rollback);
        }
        jta = null;
        quietly(this::disconnect);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void disconnect() throws JMSException {
        Connection open = connection;
        connection = null;
        session = null;
        transacted = false;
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
