package org.eeoutbox.relay.delivery.call;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.engine.RedactedException;

/** Recognises a call that has outlasted a timeout of the server or the database. Their own errors name neither the timeout nor the duration. */
final class LikelyTimeout {

    /** Transaction timeouts are set in whole seconds. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** What reports an ended transaction. With a cause, it has ended for that reason instead. */
    private static final Set<String> TRANSACTION_ENDED = Set.of(
            "jakarta.transaction.RollbackException",
            "jakarta.transaction.InvalidTransactionException",
            "jakarta.persistence.TransactionRequiredException",
            "jakarta.ejb.TransactionRolledbackLocalException",
            "jakarta.ejb.EJBTransactionRolledbackException",
            OutboxTransactionRequiredException.class.getName());

    private LikelyTimeout() {}

    /** The explanation for operators; empty if nothing points to a timeout. */
    static Optional<String> of(Call call, Throwable failure, Duration elapsed, Judge judge) {
        if (elapsed.compareTo(SHORTEST) < 0 || call.outcome().failure().isPresent()) {
            return Optional.empty();
        }
        String took = "The call took " + elapsed.toSeconds() + " s, ";
        // Narayana reports why a commit has failed as a suppressed exception.
        List<Throwable> causes = Causes.of(RedactedException.original(failure))
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.getSuppressed()).flatMap(Causes::of)))
                .toList();
        Throwable root = causes.get(causes.size() - 1);
        boolean disconnected = causes.stream()
                .anyMatch(each ->
                        judge.is(DatabaseError.UNAVAILABLE, each) || judge.is(DatabaseError.TRANSACTION_TIMEOUT, each));
        boolean rolledBack = call.outcome().isRolledBackEarly();
        if (!rolledBack && disconnected) {
            return Optional.of(
                    took
                            + "and lost a database connection. It may have outlasted the database's idle-transaction timeout, or the driver's read timeout.");
        }
        if (rolledBack || TRANSACTION_ENDED.contains(root.getClass().getName())) {
            String limit = call.outcome().timeout().isPresent()
                    ? "a transaction timeout, such as one that the method sets."
                    : "the server's transaction timeout, which 'outbox.consumer." + call.channel()
                            + ".timeout' extends.";
            return Optional.of(took + "and its transaction was rolled back. It may have outlasted " + limit);
        }
        return Optional.empty();
    }
}
