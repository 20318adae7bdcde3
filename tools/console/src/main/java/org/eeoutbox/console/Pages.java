package org.eeoutbox.console;

import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.spi.Tenants;

/** The HTML routes. */
final class Pages implements Frontend {

    private final Backend backend;
    private final Exchange exchange;
    private final HtmlResponse html;
    private final DashboardCache dashboards;
    private final PrivilegeNotices privileges;

    Pages(Backend backend, Exchange exchange, DashboardCache dashboards, PrivilegeNotices privileges) {
        this.dashboards = dashboards;
        this.privileges = privileges;
        this.backend = backend;
        this.exchange = exchange;
        this.html = new HtmlResponse(exchange);
    }

    @Override
    public void serve(String path) throws IOException {
        ConsoleRoute route = path.isEmpty() ? Query.OVERVIEW : ConsoleRoute.at(path);
        html.put("page", route.path());
        if (route instanceof Query query) {
            show(query);
        } else {
            act((OperatorAction) route);
        }
    }

    private void show(Query query) {
        exchange.allow("GET", "HEAD");
        // A login's redirect may append parameters of its own.
        Parameters given =
                new Parameters(RequestReader.query(exchange.request)).only(String.join(" ", query.parameters()));
        if (query == Query.SEARCH) {
            search(given, 200);
            return;
        }
        Parameters in = query == Query.EVENTS ? withParked(given) : given;
        Backend store = new StoreChoice(backend, html).choose(query, in);
        html.put("title", query.title);
        html.putInput(query, in);
        html.put("searched", in.state());
        html.put(
                "filters",
                in.only(ConsoleRoute.FILTERS + (in.state() == EventState.PUBLISHED ? "" : " includeParked"))
                        .query());
        html.put(
                "listQuery",
                in.only("state id limit includeParked " + ConsoleRoute.FILTERS).query());
        try {
            if (query == Query.EVENTS || query == Query.SCHEDULED) {
                prepareList(query, store, in);
            }
            Queries queries = new Queries(store);
            Record result = query == Query.EVENTS ? queries.find(in.criteria(in.state()), in) : queries.run(query, in);
            html.putAll(result);
            html.put("sequenceNote", SequenceNote.of(result).orElse(null));
            warnOfPrivileges(query, store, in);
            if (result instanceof Queries.Details details) {
                html.put("title", EventWords.title(details.event()));
                html.putAll(EventCards.of(store, details));
            }
            if (result instanceof AggregateView aggregate) {
                html.put("events", Finder.blockersFirst(aggregate));
            }
            if (result instanceof Queries.Channels overview) {
                html.put("chartData", ConsoleJson.write(overview));
                html.put("lagData", ConsoleJson.write(LagPoint.byChannel(overview)));
                html.put("dashboard", dashboards.put(storeName(in), overview));
            } else {
                putDashboard(store, in);
            }
            html.finish(200, query.path());
        } catch (RuntimeException e) {
            HttpError error = HttpError.of(e);
            if (query == Query.EVENT && error.status == 404) {
                search(in, 404);
                return;
            } else if (query != Query.EVENTS && query != Query.SCHEDULED) {
                throw error;
            }
            html.put("alert", error.detail);
            html.finish(error.status, query.path());
        }
    }

    private void prepareList(Query query, Backend store, Parameters in) {
        EventCriteria all = query == Query.EVENTS
                ? EventCriteria.in(in.state())
                : EventCriteria.in(EventState.WAITING).scheduled();
        putDashboard(store, in);
        html.put("suggestions", Suggestions.of(store.operations, all, dashboards.get(storeName(in), store)));
        if (exchange.isOperator() && all.state() == EventState.QUARANTINED) {
            html.put("selectable", true);
            html.put("csrf", Csrf.token(exchange.request, exchange.response));
        }
    }

    private void putDashboard(Backend store, Parameters in) {
        Optional<Dashboard> dashboard = dashboards.get(storeName(in), store);
        html.put("dashboard", dashboard.orElse(null));
        adviseOnMissingRecords(dashboard.map(Dashboard::destinations).orElse(Map.of()));
    }

    private void adviseOnMissingRecords(Map<String, String> destinations) {
        InboxOnlyAdvice advice = InboxOnlyAdvice.of(backend.inboxes);
        html.put("consumerAdvice", new OptionalText<>(ConsumerView.class, advice::whereIs));
        html.put("eventAdvice", new OptionalText<>(EventView.class, event -> advice.whereIs(event, destinations)));
    }

    private void warnOfPrivileges(ConsoleRoute page, Backend store, Parameters in) {
        if (exchange.isOperator()) {
            html.put(
                    "missingPrivileges",
                    privileges.on(page, storeName(in), store).orElse(null));
        }
    }

    private String storeName(Parameters in) {
        return backend.storeFor(in).orElse(Tenants.DEFAULT_STORE);
    }

    /** A list and its bulk actions include a channel's parked events. The history would have each of them twice. */
    private static Parameters withParked(Parameters in) {
        boolean implied = in.optional("channel").isPresent()
                && in.only("consumer includeParked").values().isEmpty()
                && in.state() != EventState.PUBLISHED;
        return implied ? in.with("includeParked", "true") : in;
    }

    /** Opens the only match, lists several, or explains why there may be none. */
    private void search(Parameters given, int statusWithoutMatch) {
        html.put("page", Query.SEARCH.path());
        html.put("title", Query.SEARCH.title);
        html.putInput(Query.SEARCH, given);
        Search found;
        try {
            Parameters in = Search.inTenantsStore(backend, given);
            Backend store = new StoreChoice(backend, html).choose(Query.SEARCH, in);
            found = Search.run(store, in);
            putDashboard(store, in);
        } catch (OutboxOperationException noSuchTenantOrStore) {
            found = new Search(List.of(), List.of(), List.of(String.valueOf(noSuchTenantOrStore.getMessage())));
        }
        if (found.onlyAggregate().isPresent()) {
            html.redirect(
                    Query.AGGREGATE.path(),
                    Templates.query(found.onlyAggregate().get()));
        } else if (found.onlyEvent().isPresent() && statusWithoutMatch == 200) {
            html.redirect(Query.EVENT.path(), "id=" + found.onlyEvent().get().id());
        } else {
            html.putAll(found);
            html.put("nothing", found.isEmpty());
            html.finish(found.isEmpty() ? statusWithoutMatch : 200, Query.SEARCH.path());
        }
    }

    private void act(OperatorAction action) throws IOException {
        exchange.requireOperator();
        exchange.allow("GET", "HEAD", "POST");
        html.put("csrf", Csrf.token(exchange.request, exchange.response));
        if (exchange.request.getMethod().equals("POST")) {
            Map<String, String> values = RequestReader.form(exchange.request);
            Csrf.checkForm(exchange.request, values.remove(Csrf.FIELD));
            html.put("expected", values.remove("expected"));
            Optional<Instant> shownAt = new Parameters(values).time(SubmittedForm.FIELD);
            html.put(SubmittedForm.FIELD, values.remove(SubmittedForm.FIELD));
            Parameters in = new Parameters(values).checkedFor(action);
            Backend store = new StoreChoice(backend, html).choose(action, in);
            new ActionPages(store, html, action).submit(in, shownAt);
        } else {
            ask(action);
        }
    }

    /** Shows an action's form. A POST that a login has interrupted also returns here, without its fields. */
    private void ask(OperatorAction action) {
        Parameters in = new Parameters(withoutLoginResponse(RequestReader.query(exchange.request))).checkedFor(action);
        Backend store = new StoreChoice(backend, html).choose(action, in);
        if (action.parameters().contains(Selection.FIELD)
                && in.optional(Selection.FIELD).isEmpty()) {
            html.redirect(Query.EVENTS.path(), "state=quarantined");
            return;
        }
        warnOfPrivileges(action, store, in);
        new ActionPages(store, html, action).ask(in);
    }

    /** Removes what an OpenID Connect login may append. Any other unknown parameter could be a misspelt filter, and is rejected. */
    private static Map<String, String> withoutLoginResponse(Map<String, String> query) {
        Map<String, String> own = new LinkedHashMap<>(query);
        if (own.remove("code") != null) {
            own.remove("state");
        }
        own.remove("session_state");
        own.remove("iss");
        return own;
    }

    @Override
    public void fail(HttpError error) {
        html.put("page", "error");
        html.put("title", error.title());
        html.put("alert", error.detail);
        if (error.status == 503) {
            html.put("unavailable", true);
            html.put("stores", StoreSummary.all(backend.relay).orElse(null));
        }
        html.finish(error.status, "error");
    }
}
