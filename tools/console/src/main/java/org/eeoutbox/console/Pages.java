package org.eeoutbox.console;

import java.io.IOException;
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

    /** The filter form's name for {@code state}. In a query, that name would keep OpenID Connect from starting a login. */
    private static final String STATE_FIELD = "eventState";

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
        PageAddress requested = PageAddress.of(exchange.request);
        ConsoleRoute route = requested.page().isEmpty() ? Query.OVERVIEW : ConsoleRoute.at(requested.page());
        html.put("page", route.path());
        Optional<SubmitTicket> ticket = SubmitTicket.in(requested);
        PageAddress address =
                ticket.map(used -> requested.without(used.parameter())).orElse(requested);
        boolean redeemed = ticket.isPresent() && ticket.get().redeem(exchange);
        if (exchange.request.getMethod().equals("GET") && (ticket.isPresent() || address.hasMovableQuery())) {
            // Neither a used ticket nor a login's response may stay in the address bar, to be reloaded.
            exchange.redirect(303, address.location());
        } else if (route instanceof Query query) {
            show(query, address);
        } else {
            // Without cookies, each new ticket would fail too. The CSRF check rejects that request and names the cause.
            boolean withoutCookies = ticket.isPresent() && !Csrf.hasCookie(exchange.request);
            act((OperatorAction) route, address, redeemed || withoutCookies);
        }
    }

    private void show(Query query, PageAddress address) {
        exchange.allow("GET", "HEAD");
        Parameters sent = new Parameters(RequestReader.query(address.parameters()));
        Parameters given = sent.optional(STATE_FIELD)
                .map(state -> sent.with("state", state))
                .orElse(sent)
                .only(String.join(" ", query.parameters()));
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
                BulkScope.query(
                        in.only(ConsoleRoute.FILTERS + (in.state() == EventState.PUBLISHED ? "" : " includeParked"))));
        html.put(
                "discardable",
                BulkScope.hasFilterBesidesUntil(in) && in.optional("errorKind").isEmpty());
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
            html.put("csrf", Csrf.token(exchange));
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

    private void act(OperatorAction action, PageAddress address, boolean hasTicket) throws IOException {
        exchange.requireOperator();
        exchange.allow("GET", "HEAD", "POST");
        html.put("csrf", Csrf.token(exchange));
        if (!exchange.request.getMethod().equals("POST")) {
            ask(action, new Parameters(RequestReader.query(address.parameters())));
            return;
        }
        // Also read before a redirect, which a client may miss while it is still sending.
        Map<String, String> values = RequestReader.form(exchange.request, address);
        if (hasTicket) {
            submit(action, values);
        } else {
            String ticket = SubmitTicket.issue(exchange).parameter();
            exchange.redirect(307, address.location(address.parameters() + "&" + ticket));
        }
    }

    private void submit(OperatorAction action, Map<String, String> values) {
        Csrf.checkForm(exchange.request, values.remove(Csrf.FIELD));
        html.put("expected", values.remove("expected"));
        Optional<String> formId =
                Optional.ofNullable(values.remove(ActionPages.FORM_ID)).filter(id -> !id.isEmpty());
        html.put(ActionPages.FORM_ID, formId.orElse(null));
        Parameters in = checked(action, new Parameters(values));
        Backend store = new StoreChoice(backend, html).choose(action, in);
        new ActionPages(store, html, action).submit(in, formId);
    }

    /** Shows an action's form. A POST that a login has interrupted also returns here, without its fields. */
    private void ask(OperatorAction action, Parameters given) {
        Parameters in = checked(action, given);
        Backend store = new StoreChoice(backend, html).choose(action, in);
        if (action.parameters().contains(Selection.FIELD)
                && in.optional(Selection.FIELD).isEmpty()) {
            html.redirect(Query.EVENTS.path(), "state=quarantined");
            return;
        }
        warnOfPrivileges(action, store, in);
        new ActionPages(store, html, action).ask(in);
    }

    private Parameters checked(OperatorAction action, Parameters given) {
        Parameters in = BulkScope.checked(action, given);
        html.put("unfiltered", BulkScope.isUnfiltered(given));
        return in;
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
