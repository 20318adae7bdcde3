package org.eeoutbox.console;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eeoutbox.internal.log.Release;
import org.jspecify.annotations.Nullable;

/** One page and its model. It can be sent in parts, which shows progress without scripts or server-side state. */
final class HtmlResponse {

    private static final String RELEASE = Release.name();

    /** These show no payload. The browser may store them, or else its Back button would lead to an error page, or to a form with a new id. */
    private static final Set<String> STEPS_OF_ACTIONS = Set.of("action", "preview", "progress", "result", "repeated");

    private final Exchange exchange;
    private final String base;
    private final Map<String, @Nullable Object> model = new HashMap<>();

    HtmlResponse(Exchange exchange) {
        this.exchange = exchange;
        this.base = PageAddress.of(exchange.request).base();
        put("base", base);
        put("release", RELEASE);
        put("user", exchange.user().orElse(null));
        put("mayRead", exchange.mayRead());
        put("operator", exchange.isOperator());
        put("page", "error");
        put("dashboard", null);
        put("missingPrivileges", null);
        put("sequenceNote", null);
        put("unfiltered", false);
        put("storeQuery", "");
        put("storeAnd", "");
    }

    void put(String name, @Nullable Object value) {
        model.put(name, value);
    }

    void putAll(Record result) {
        model.putAll(Records.components(result));
    }

    /** Offers all the route's parameters as {@code in}, for filling a form. */
    void putInput(ConsoleRoute route, Parameters in) {
        put(
                "in",
                route.parameters().stream()
                        .collect(Collectors.toMap(
                                name -> name, name -> in.optional(name).orElse(""))));
    }

    /** Leads to another page of the same store. */
    void redirect(String path, String query) {
        exchange.redirect(303, PageAddress.format(base + "/" + path, model.get("storeAnd") + query));
    }

    void append(int status, String template) {
        if (STEPS_OF_ACTIONS.contains(template) && !exchange.hasStarted()) {
            exchange.response.setHeader("Cache-Control", "private, no-cache");
        }
        String header = exchange.hasStarted() ? "" : Templates.render("header", model);
        exchange.write(status, "text/html", PageAddress.rewriteLinks(header + Templates.render(template, model)));
    }

    void finish(int status, String template) {
        append(status, template);
        append(status, "footer");
    }
}
