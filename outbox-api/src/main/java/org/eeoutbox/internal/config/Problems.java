package org.eeoutbox.internal.config;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.Nullable;

/** Collects what several checks find, so that one problem does not hide the next. Equal messages count once. Thread-safe. */
public final class Problems {

    private static final Pattern HEADING = Pattern.compile("The outbox has found \\d+ problems:\n");
    private static final Pattern NUMBER = Pattern.compile("\n\\d+\\. ");

    private final Set<String> messages = new LinkedHashSet<>();
    private final Set<Throwable> causes = new LinkedHashSet<>();
    private @Nullable OutboxConfigurationException first;

    /** Creates an empty collection. */
    public Problems() {}

    /** Runs a check, adds the problem that it throws, and returns whether it has passed. */
    public boolean attempt(Runnable check) {
        try {
            check.run();
            return true;
        } catch (OutboxConfigurationException e) {
            add(e);
            return false;
        }
    }

    /** Adds a problem, in whole sentences that include the fix. */
    public void add(String message) {
        add(new OutboxConfigurationException(message));
    }

    /** Adds a problem, or each entry of another collection's {@link #report}. */
    public synchronized void add(OutboxConfigurationException problem) {
        if (first == null) {
            first = problem;
        }
        String message = String.valueOf(problem.getMessage());
        if (HEADING.matcher(message).lookingAt()) {
            NUMBER.splitAsStream(message).skip(1).forEach(messages::add);
            causes.addAll(List.of(problem.getSuppressed()));
        } else if (messages.add(message) && problem.getCause() != null) {
            causes.add(problem.getCause());
        }
    }

    /** Whether all checks have passed so far. */
    public synchronized boolean isEmpty() {
        return messages.isEmpty();
    }

    /** Returns a single problem as it was thrown, and several as a numbered list. */
    public synchronized Optional<OutboxConfigurationException> report() {
        if (messages.size() < 2) {
            return Optional.ofNullable(first);
        }
        StringBuilder text = new StringBuilder("The outbox has found " + messages.size() + " problems:");
        int number = 1;
        for (String message : messages) {
            text.append('\n').append(number++).append(". ").append(message);
        }
        // The list has no cause, since some servers show only the root cause of a failed deployment.
        OutboxConfigurationException list = new OutboxConfigurationException(text.toString());
        causes.forEach(list::addSuppressed);
        return Optional.of(list);
    }

    /** Throws the {@link #report}, if there is one. */
    public void throwIfAny() {
        report().ifPresent(report -> {
            throw report;
        });
    }
}
