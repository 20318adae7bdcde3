package org.eeoutbox.console;

import java.util.List;

/** What viewers and operators can read. */
enum Query implements ConsoleRoute {
    OVERVIEW("Overview", ""),
    QUARANTINE("Quarantine", ""),
    EVENTS("Events", "state " + FILTERS + " includeParked limit cursor"),
    SCHEDULED("Scheduled", ConsoleRoute.AGGREGATE + " type limit cursor"),
    EVENT("Event", "id consumer"),
    SEARCH("Search", "id tenant"),
    AGGREGATE("Aggregate", "aggregateType aggregateId tenant limit cursor"),
    TIMELINE("Timeline", ConsoleRoute.AGGREGATE + " limit cursor"),
    CONSUMERS("Consumers", ""),
    AUDIT("Audit log", "id limit cursor");

    final String title;
    private final String parameters;

    Query(String title, String parameters) {
        this.title = title;
        this.parameters = parameters;
    }

    @Override
    public List<String> parameters() {
        return ConsoleRoute.names(parameters + " store");
    }
}
