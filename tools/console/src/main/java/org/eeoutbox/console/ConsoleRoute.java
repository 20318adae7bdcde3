package org.eeoutbox.console;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A name below the console's root for a page, and below {@code api/} for JSON. */
sealed interface ConsoleRoute permits Query, OperatorAction {

    String AGGREGATE = "channel aggregateType aggregateId tenant";
    String FILTERS = AGGREGATE + " consumer type errorKind from until";

    String name();

    /** The accepted parameters. Any other is an error, so that a misspelt filter cannot widen an operation. */
    List<String> parameters();

    default String path() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static List<String> names(String spaceSeparated) {
        return Stream.of(spaceSeparated.split(" "))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    static Stream<ConsoleRoute> all() {
        return Stream.concat(Stream.of(Query.values()), Stream.of(OperatorAction.values()));
    }

    static ConsoleRoute at(String path) {
        return all().filter(route -> route.path().equals(path))
                .findAny()
                .orElseThrow(() -> new HttpError(404, "The console has no such page."));
    }
}
