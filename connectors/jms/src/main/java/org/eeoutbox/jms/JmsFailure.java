package org.eeoutbox.jms;

import jakarta.jms.JMSException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.jspecify.annotations.Nullable;

/**
 * A classified failure that is safe to log. The provider's exception is its cause unless that quotes a password.
 *
 * <p>IBM MQ's reason codes 2010, 2030, 2031 and 2218 quarantine an event as too large, while 2009 counts as an outage.
 */
final class JmsFailure extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int MAX_CAUSES = 20;

    /** Artemis wraps these in a plain JMSException. */
    private static final Pattern DISCONNECTED = Pattern.compile(
            "ActiveMQ(NotConnected|ConnectionTimedOut|UnBlocked|ObjectClosed|Disconnected|Interrupted)Exception");

    private static final Pattern DESTINATION = Pattern.compile(
            "(InvalidDestination|JMSSecurity|ResourceAllocation)(Runtime)?Exception|ActiveMQAddress(Full|DoesNotExist)Exception");

    /** The codes of Artemis and OpenMQ, which they put into the message. */
    private static final Pattern TOO_LARGE = Pattern.compile("^AMQ149005:|\\[(B4026|B4122|B4188|C4095)]");

    /** OpenMQ's limits, and the high limit of a queue on Liberty. */
    private static final Pattern LIMIT_REACHED = Pattern.compile("\\[B4(024|025|120|121)]|CWSIK0025E|CWSIP0251E");

    /** Liberty's file store, which all its destinations share. */
    private static final Pattern STORE_FULL = Pattern.compile("CWSIS157[45]E");

    /** The transaction log of Liberty's file store. */
    private static final Pattern LOG_FULL = Pattern.compile("CWSIS1573E");

    private static final Pattern ADDRESS_FULL = Pattern.compile("ActiveMQAddressFullException");

    /** IBM MQ names its reason in the linked exception: 2030, 2031, 2218 and 2010, and 2009. */
    private static final Pattern IBM_TOO_LARGE =
            Pattern.compile("MQRC_(MSG_TOO_BIG_FOR_(Q|Q_MGR|CHANNEL)|DATA_LENGTH_ERROR)\\b");

    private static final Pattern IBM_DISCONNECTED = Pattern.compile("MQRC_CONNECTION_BROKEN\\b");

    private final Trouble trouble;

    JmsFailure(Trouble trouble, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.trouble = trouble;
    }

    /** A failure that no message has caused. */
    static JmsFailure ofChannel(JmsSettings settings, String action, Throwable cause) {
        return of(settings, Trouble.CHANNEL, action, cause);
    }

    static JmsFailure ofSend(JmsSettings settings, String destination, Throwable cause) {
        return of(settings, classify(causes(cause)), "send to '" + destination + "'", cause);
    }

    /** Whether Artemis has rolled a transaction back because it already has one of its messages. */
    static boolean isDuplicate(Throwable failure) {
        return causes(failure).stream().anyMatch(each -> name(each).equals("ActiveMQDuplicateIdException"));
    }

    /** Whether the broker has no room for messages to any destination. */
    static boolean isStoreFull(Throwable failure) {
        return causes(failure).stream().anyMatch(each -> hasCode(each, STORE_FULL));
    }

    /** Whether the broker has no room for this transaction, although a smaller one may fit. */
    static boolean isLogFull(Throwable failure) {
        return causes(failure).stream().anyMatch(each -> hasCode(each, LOG_FULL));
    }

    Trouble trouble() {
        return trouble;
    }

    private static JmsFailure of(JmsSettings settings, Trouble trouble, String action, Throwable cause) {
        List<String> reasons = causes(cause).stream()
                .map(each -> Objects.toString(each.getMessage(), name(each)))
                .distinct()
                .toList();
        List<String> redacted = reasons.stream().map(settings::redact).toList();
        String message = ("Cannot " + action + ": " + String.join(": ", redacted)).replaceAll("\\p{Cc}", " ");
        if (reasons.equals(List.of("RollbackException"))) {
            // Payara and GlassFish drop the resource adapter's exception.
            message += ", without a cause. Look for the provider's error in the server's log or the broker's.";
        }
        Throwable safeCause = redacted.equals(reasons) ? cause : null;
        boolean full = causes(cause).stream().anyMatch(JmsFailure::isFull);
        return new JmsFailure(trouble, message, full ? new BrokerFullException(message, safeCause) : safeCause);
    }

    private static boolean isFull(Throwable failure) {
        return hasCode(failure, STORE_FULL)
                || hasCode(failure, LOG_FULL)
                || hasCode(failure, LIMIT_REACHED)
                || is(failure, ADDRESS_FULL);
    }

    private static Trouble classify(List<Throwable> causes) {
        if (causes.stream().anyMatch(each -> hasCode(each, TOO_LARGE) || hasCode(each, IBM_TOO_LARGE))) {
            return Trouble.PERMANENT;
        }
        if (causes.stream().anyMatch(each -> hasCode(each, STORE_FULL))) {
            return Trouble.CHANNEL;
        }
        if (causes.stream()
                .anyMatch(each ->
                        each instanceof SocketException || is(each, DISCONNECTED) || hasCode(each, IBM_DISCONNECTED))) {
            return Trouble.CHANNEL;
        }
        return causes.stream().anyMatch(each -> is(each, DESTINATION) || hasCode(each, LIMIT_REACHED))
                ? Trouble.DESTINATION
                : Trouble.UNKNOWN;
    }

    private static boolean hasCode(Throwable failure, Pattern code) {
        return code.matcher(String.valueOf(failure.getMessage())).find();
    }

    private static boolean is(Throwable failure, Pattern type) {
        return EventClasses.hierarchy(failure.getClass()).stream()
                .map(Class::getSimpleName)
                .anyMatch(type.asMatchPredicate());
    }

    private static String name(Throwable failure) {
        return failure.getClass().getSimpleName();
    }

    /** JMS links exceptions, and transaction managers suppress them. */
    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> all = new ArrayList<>(List.of(failure));
        for (int i = 0; i < Math.min(all.size(), MAX_CAUSES); i++) {
            Throwable each = all.get(i);
            Optional.ofNullable(each.getCause()).ifPresent(all::add);
            Collections.addAll(all, each.getSuppressed());
            if (each instanceof JMSException jms && jms.getLinkedException() != null) {
                all.add(jms.getLinkedException());
            }
        }
        return all;
    }
}
