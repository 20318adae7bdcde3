package org.eeoutbox.console;

import java.io.IOException;
import java.util.Set;

/** The routes below {@code api/}, as {@code openapi.json} describes them. */
record JsonApi(Backend backend, Exchange exchange) implements Frontend {

    private static final String JSON = "application/json";
    private static final Set<String> NEVER_EMPTY = Set.of("store", "tenant", "consumer", "fingerprint");

    @Override
    public void serve(String path) throws IOException {
        if (path.equals("openapi.json")) {
            exchange.allow("GET", "HEAD");
            exchange.write(200, JSON, Resources.text(path));
            return;
        }
        switch (ConsoleRoute.at(path)) {
            case Query query -> {
                exchange.allow("GET", "HEAD");
                Parameters in = new Parameters(RequestReader.query(exchange.request)).checkedFor(query);
                Parameters routed = query == Query.SEARCH ? Search.inTenantsStore(backend, in) : in;
                send(200, JSON, new Queries(backend.in(backend.storeFor(routed))).run(query, in));
            }
            case OperatorAction action -> act(action);
        }
    }

    private void act(OperatorAction action) throws IOException {
        exchange.requireOperator();
        exchange.allow("POST");
        Csrf.checkApi(exchange.request);
        Parameters parameters = new Parameters(RequestReader.json(exchange.request)).checkedFor(action);
        // A script's unset variable must neither widen the operation nor direct it elsewhere.
        parameters.values().keySet().stream()
                .filter(name -> action.isBulk() || NEVER_EMPTY.contains(name))
                .forEach(parameters::required);
        String type = action.isBulk() ? "application/x-ndjson" : JSON;
        boolean dryRun = parameters.flag("dryRun");
        Backend store = backend.in(backend.storeFor(parameters));
        Parameters in = action.actsOnRow() ? new Queries(store).ofRow(parameters) : parameters;
        Record result = new Actions(store).run(action, in, progress -> report(type, progress, dryRun));
        if (result instanceof Content) {
            send(200, type, result);
        } else {
            report(type, result, dryRun);
        }
    }

    private void report(String type, Record outcome, boolean dryRun) {
        var members = Records.components(outcome);
        boolean refused = members.get("done") instanceof Boolean done && !done;
        members.put("dryRun", dryRun);
        if (dryRun) {
            members.computeIfPresent(
                    "explanation", (name, text) -> "Dry run, nothing changed. A real run would report: " + text);
        }
        send(refused ? 409 : 200, type, members);
    }

    private void send(int status, String type, Object result) {
        exchange.write(status, type, ConsoleJson.write(result) + "\n");
    }

    @Override
    public void fail(HttpError error) {
        exchange.write(error.status, "application/problem+json", ConsoleJson.write(error.problem()) + "\n");
    }
}
