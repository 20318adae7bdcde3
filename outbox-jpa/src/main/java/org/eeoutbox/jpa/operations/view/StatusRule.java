package org.eeoutbox.jpa.operations.view;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.eeoutbox.internal.operations.DiagnosedOverview.Suggestion;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.jspecify.annotations.Nullable;

/**
 * One line of {@link StatusRules}.
 *
 * @param events finds the stored events that the advice is about, if there are any
 */
record StatusRule(
        Predicate<StatusRow> condition,
        EventFinder events,
        Cause cause,
        Severity severity,
        Function<StatusAdvice, String> advice,
        Function<StatusCommands, List<Suggestion>> commands) {

    /** Selects some of a row's events. */
    interface EventFinder {
        @Nullable
        Events in(ChannelFacts row);
    }

    /** The first half of a rule. */
    record Condition(Predicate<StatusRow> test, EventFinder events) {

        /** Completes the rule, which suggests to show one of its events. */
        StatusRule then(Cause cause, Severity severity, Function<StatusAdvice, String> advice) {
            return then(cause, severity, advice, StatusCommands::show);
        }

        StatusRule then(
                Cause cause,
                Severity severity,
                Function<StatusAdvice, String> advice,
                Function<StatusCommands, List<Suggestion>> commands) {
            return new StatusRule(test, events, cause, severity, advice, commands);
        }
    }

    static Condition when(Predicate<StatusRow> test) {
        return new Condition(test, row -> null);
    }

    static Condition whenEvents(EventFinder events) {
        return new Condition(row -> events.in(row.own()) != null, events);
    }

    static Condition whenWaiting(String errorKind) {
        return whenEvents(row -> row.waiting(errorKind));
    }
}
