package org.eeoutbox.console;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** On a page, an action on all events says so with {@code all=true}. An address that has lost its filter selects nothing. */
@NullMarked
final class BulkScope {

    private static final String ALL = "all";

    private BulkScope() {}

    /** The query with which a list links to its bulk actions. */
    static String query(Parameters filters) {
        return (hasFilter(filters) ? filters : filters.with(ALL, "true")).query();
    }

    /** Checks the parameters of an action, and removes the marker where the action itself does not take it. */
    static Parameters checked(OperatorAction action, Parameters in) {
        if (!action.parameters().containsAll(ConsoleRoute.names(ConsoleRoute.FILTERS))) {
            return in.checkedFor(action);
        }
        Map<String, String> values = new LinkedHashMap<>(in.values());
        if (!action.parameters().contains(ALL)) {
            values.remove(ALL);
        }
        Parameters checked = new Parameters(values).checkedFor(action);
        if (!hasFilter(in) && !isUnfiltered(in)) {
            throw HttpError.badRequest("This address has no filter, so it selects no events. A login may have removed"
                    + " the filter. Choose the events again under Events.");
        }
        return checked;
    }

    /** Whether the parameters select all events on purpose. */
    static boolean isUnfiltered(Parameters in) {
        return !hasFilter(in) && in.flag(ALL);
    }

    static boolean hasFilter(Parameters in) {
        return !in.only(ConsoleRoute.FILTERS).values().isEmpty();
    }

    static boolean hasFilterBesidesUntil(Parameters in) {
        return in.only(ConsoleRoute.FILTERS).values().keySet().stream().anyMatch(name -> !name.equals("until"));
    }
}
