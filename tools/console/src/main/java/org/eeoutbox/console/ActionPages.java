package org.eeoutbox.console;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.operations.AuditEntry;

/** Leads through an action: the reason, a preview where there is one, progress and the result. */
record ActionPages(Backend backend, HtmlResponse html, Action action) {

    /** URL encoding can triple it, and it must still fit into a request. */
    private static final int MAX_EDITABLE = RequestReader.MAX_BODY / 4;

    void ask(Parameters in) {
        describe(in);
        stampForms();
        lookUpEvent(in);
        html.finish(200, "action");
    }

    /** {@code shownAt} is empty if a script has built the request without a form. */
    void submit(Parameters given, Optional<Instant> shownAt) {
        describe(given);
        try {
            Optional<AuditEntry> earlier =
                    shownAt.flatMap(time -> new Submission(action, given, time).earlierRun(backend.inspection));
            Instant now = stampForms();
            if (earlier.isPresent()) {
                html.put("actions", List.of(earlier.get()));
                html.finish(200, "repeated");
                return;
            }
            boolean preview = given.flag("dryRun");
            Parameters in = preview && action.isBulk() ? until(now, given) : given;
            describe(in);
            lookUpEvent(in);
            html.put("preview", preview);
            if (!preview && action != Action.REVEAL) {
                // The change is about to outdate the counts.
                html.put("dashboard", null);
            }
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

    /** Gives the page's forms the time that a {@link Submission} needs, and returns it. The same query counts the trouble. */
    private Instant stampForms() {
        Queries.Channels overview = new Queries(backend).overview();
        html.put("dashboard", Dashboard.of(overview));
        html.put(Submission.FIELD, overview.at().toString());
        return overview.at();
    }

    /** Events that arrive after the count must not join the operation that the operator confirms. */
    private static Parameters until(Instant now, Parameters in) {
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
        } else if (action.parameters().contains(Selection.FIELD)) {
            html.put("selected", Selection.of(backend.operations, in).events());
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
