package org.eeoutbox.console;

import java.io.IOException;

/** The routes below {@code api/}, as {@code openapi.json} describes them. */
record JsonApi(Backend backend, Exchange exchange) implements Frontend {

    private static final String JSON = "application/json";

    @Override
    public void serve(String path) throws IOException {
        if (path.equals("openapi.json")) {
            exchange.allow("GET", "HEAD");
            exchange.write(200, JSON, Resources.text(path));
            return;
        }
        Route route = Route.at(path);
        if (route instanceof Query query) {
            exchange.allow("GET", "HEAD");
            send(
                    JSON,
                    new Queries(backend)
                            .run(query, new Parameters(RequestReader.query(exchange.request)).checkedFor(query)));
        } else {
            act((Action) route);
        }
    }

    private void act(Action action) throws IOException {
        exchange.requireOperator();
        exchange.allow("POST");
        Csrf.checkApi(exchange.request);
        Parameters parameters = new Parameters(RequestReader.json(exchange.request)).checkedFor(action);
        if (action.isBulk()) {
            // A script's unset variable must not widen the operation.
            parameters.values().keySet().forEach(parameters::required);
        }
        String type = action.isBulk() ? "application/x-ndjson" : JSON;
        send(type, new Actions(backend).run(action, parameters, progress -> send(type, progress)));
    }

    private void send(String type, Object result) {
        exchange.write(200, type, JsonText.write(result) + "\n");
    }

    @Override
    public void fail(HttpError error) {
        exchange.write(error.status, "application/problem+json", JsonText.write(error.problem()) + "\n");
    }
}
