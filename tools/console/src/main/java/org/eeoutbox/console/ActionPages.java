package org.eeoutbox.console;

import java.time.Instant;

/** Leads through an action: the reason, a preview where there is one, progress and the result. */
record ActionPages(Backend backend, HtmlResponse html, Action action) {

    /** URL encoding can triple it, and it must still fit into a request. */
    private static final int MAX_EDITABLE = RequestReader.MAX_BODY / 4;

    void ask(Parameters in) {
        describe(in);
        lookUpEvent(in);
        html.finish(200, "action");
    }

    void submit(Parameters given) {
        describe(given);
        try {
            boolean preview = given.flag("dryRun");
            Parameters in = preview && action.isBulk() ? untilNow(given) : given;
            describe(in);
            lookUpEvent(in);
            html.put("preview", preview);
            Record result = new Actions(backend).run(action, in, progress -> {
                html.putAll(progress);
                html.append(200, "progress");
            });
            html.putAll(result);
            if (result instanceof Content content) {
                edit(content, in);
            } else {
                html.finish(200, !preview ? "result" : action == Action.REPAIR ? "diff" : "preview");
            }
        } catch (RuntimeException e) {
            HttpError error = HttpError.of(e);
            html.put("alert", error.detail);
            html.finish(error.status, action == Action.REPAIR ? "editor" : "action");
        }
    }

    /** Events that arrive after the count must not join the operation that the operator confirms. */
    private Parameters untilNow(Parameters in) {
        Instant now = backend.inspection.overview().at();
        return in.time("until").filter(now::isAfter).isPresent() ? in : in.with("until", now.toString());
    }

    private void edit(Content content, Parameters in) {
        html.put("tooLarge", content.payload().length() > MAX_EDITABLE);
        html.putInput(
                Action.REPAIR,
                in.with("payload", content.payload())
                        .with("encoding", content.encoding())
                        .with("contentType", content.contentType())
                        .with("headers", content.headers()));
        html.put("title", "Payload");
        html.finish(200, "content");
    }

    private void lookUpEvent(Parameters in) {
        if (action.parameters().contains("id")) {
            html.put(
                    "event",
                    backend.operations
                            .show(in.id())
                            .orElseThrow(() -> HttpError.noEvent(in.id()))
                            .event());
        }
    }

    /** The target travels in the form's URL, because browsers alter line breaks in fields. */
    private void describe(Parameters in) {
        Parameters target = in.only("id consumer " + Route.FILTERS);
        html.putInput(action, in);
        html.put("title", action.title);
        html.put("description", action.description);
        html.put("bulk", action.isBulk());
        html.put("countsFirst", action.countsFirst());
        html.put("irreversible", action.isIrreversible());
        html.put("target", target.values());
        html.put("targetQuery", target.query());
        html.put("submitTo", (action == Action.REPAIR ? Action.REVEAL : action).path());
    }
}
