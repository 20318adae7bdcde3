package org.eeoutbox.console;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.internal.operations.SubmittedForm;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.AesGcmProtector;

/** Leads through an action: the reason, a preview where there is one, progress and the result. */
record ActionPages(Backend backend, HtmlResponse html, OperatorAction action) {

    static final String FORM_ID = "formId";

    /** URL encoding can triple it, and it must still fit into a request. */
    private static final int MAX_EDITABLE = RequestReader.MAX_BODY / 4;

    /** The form names the row, so that a reload is recognised although that row is gone. */
    void ask(Parameters given) {
        Parameters in = ofRow(given);
        describe(in);
        stampForms();
        lookUpEvent(in);
        nameConsumers(in);
        boolean tried = action == OperatorAction.REPAIR || action == OperatorAction.DISCARD;
        html.finish(200, tried && isRefused(in.id()) ? "refused" : "action");
    }

    /** Tries the repair or discard of a pending event as a dry run, so that the operator does not fill in a form in vain. */
    private boolean isRefused(UUID id) {
        if (backend.operations
                .show(id)
                .filter(row -> row.event().state() == EventState.PENDING)
                .isEmpty()) {
            return false;
        }
        Intent dryRun = Intent.because("Trial").asDryRun();
        Outcome trial = action == OperatorAction.REPAIR
                ? backend.operations.repair(id, Repair.tombstone(), dryRun)
                : backend.operations.discard(id, dryRun);
        html.put("explanation", trial.explanation());
        return !trial.done();
    }

    /** {@code formId} is empty if a script has built the request without a form. */
    void submit(Parameters sent, Optional<String> formId) {
        Parameters given = ofRow(sent);
        describe(given);
        Optional<SubmittedForm> form = formId.filter(id -> !given.flag("dryRun") && action != OperatorAction.REVEAL)
                .map(id -> new SubmittedForm(action.path() + "/" + id));
        boolean resumed = false;
        try {
            Instant now = stampForms();
            if (action.isResumable()) {
                resumed = earlierRun(form).isPresent();
            } else if (showsEarlierRun(form)) {
                return;
            }
            html.put("resumed", resumed);
            boolean preview = given.flag("dryRun");
            Parameters in = preview && action.isBulk() ? until(now, given) : given;
            describe(in);
            lookUpEvent(in);
            html.put("preview", preview);
            if (!preview && action != OperatorAction.REVEAL) {
                // The change is about to outdate the counts.
                html.put("dashboard", null);
            }
            Supplier<Record> work = () -> new Actions(backend).run(action, in, progress -> {
                html.putAll(progress);
                html.append(200, "progress");
            });
            Record result = resumed || form.isEmpty() ? work.get() : form.get().run(work);
            if (result instanceof Actions.Progress bulk && bulk.done() == 0 && showsEarlierRun(form)) {
                return;
            }
            html.putAll(result);
            if (result instanceof Content content) {
                edit(content, in);
            } else {
                html.finish(200, !preview ? "result" : action == OperatorAction.REPAIR ? "diff" : "preview");
            }
        } catch (RuntimeException e) {
            if (!resumed && wasOvertaken(form, e)) {
                return;
            }
            HttpError error = HttpError.of(e);
            html.put("alert", error.detail);
            html.finish(error.status, action == OperatorAction.REPAIR ? "editor" : "action");
        }
    }

    private Optional<AuditEntry> earlierRun(Optional<SubmittedForm> form) {
        return form.flatMap(each -> each.earlierRun(backend.inspection));
    }

    private boolean showsEarlierRun(Optional<SubmittedForm> form) {
        Optional<AuditEntry> earlier = earlierRun(form);
        earlier.ifPresent(entry -> {
            html.put("actions", List.of(entry));
            html.put("inSteps", action.isBulk() || action == OperatorAction.ERASE);
            html.finish(200, "repeated");
        });
        return earlier.isPresent();
    }

    /** An overlapping submission fails on the audit log's key, or earlier because its event has gone or changed. */
    private boolean wasOvertaken(Optional<SubmittedForm> form, RuntimeException failure) {
        try {
            return showsEarlierRun(form);
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
            return false;
        }
    }

    /** Gives the page's forms a new id, and returns the database's time. The same query counts the trouble. */
    private Instant stampForms() {
        Queries.Channels overview = new Queries(backend).overview();
        html.put("dashboard", Dashboard.of(overview));
        html.put(FORM_ID, UUID.randomUUID().toString());
        return overview.at();
    }

    /** Events that arrive after the count must not join the operation that the operator confirms. */
    private static Parameters until(Instant now, Parameters in) {
        return in.time("until").filter(now::isAfter).isPresent() ? in : in.with("until", now.toString());
    }

    private void edit(Content content, Parameters in) {
        HeaderFields fields = HeaderFields.split(content.headers(), new Actions(backend).isParked(in.id()));
        html.put("tooLarge", content.payload().length() > MAX_EDITABLE);
        html.putInput(
                OperatorAction.REPAIR,
                in.with("payload", content.payload())
                        .with("encoding", content.encoding())
                        .with("contentType", content.contentType())
                        .with("headers", fields.headers())
                        .with("metadata", fields.metadata())
                        .with("fingerprint", content.fingerprint()));
        html.put("ciphertext", isCiphertext(content.contentType(), content.encoding()));
        html.put("shellReason", ShellWord.of(Log.oneLine(in.optional("reason").orElse(""))));
        backend.operations.show(in.id()).ifPresent(row -> nameForShell(row.event()));
        html.put("title", "Payload");
        html.finish(200, "content");
    }

    /** Uses the event's own ID where outboxctl finds exactly this row by it. Another producer's ID may not suit a file's name. */
    private void nameForShell(EventInfo row) {
        ListedEvent listed = new Queries(backend).finder().listed(row);
        String channel = row.aggregate().channel();
        boolean byConsumer = !listed.channel().equals(channel)
                && listed.eventId().matches("\\p{Alnum}[\\w-]{0,99}")
                && ParkingChannel.holds(channel, Optional.empty(), listed.consumer())
                && backend.operations.parked(listed.eventId()).stream()
                        .filter(copy -> listed.consumer().equals(Optional.of(copy.consumer())))
                        .map(copy -> copy.event().id())
                        .toList()
                        .equals(List.of(row.id()));
        html.put("shellId", byConsumer ? listed.eventId() : row.id());
        html.put(
                "shellConsumer",
                byConsumer ? " --consumer=" + ShellWord.of(listed.consumer().orElseThrow()) : "");
    }

    private static boolean isCiphertext(String contentType, String encoding) {
        return contentType.equals(AesGcmProtector.CONTENT_TYPE) && !encoding.equals("none");
    }

    private Parameters ofRow(Parameters in) {
        return action.actsOnRow() ? new Queries(backend).ofRow(in) : in;
    }

    private static Parameters target(Parameters in) {
        return in.only("id " + ConsoleRoute.FILTERS + " includeParked");
    }

    private void lookUpEvent(Parameters in) {
        if (action.parameters().contains("id")) {
            EventDetails details = backend.operations.show(in.id()).orElseThrow(() -> HttpError.noEvent(in.id()));
            EventInfo row = details.event();
            if (action == OperatorAction.REPUBLISH) {
                html.put("description", action.description + orderOfRetry(details));
            }
            ListedEvent listed = new Queries(backend).finder().listed(row);
            Map<String, String> target =
                    new LinkedHashMap<>(target(in).with("id", listed.eventId()).values());
            target.computeIfPresent(
                    "channel", (name, stored) -> stored.equals(row.aggregate().channel()) ? listed.channel() : stored);
            if (!listed.channel().equals(row.aggregate().channel())) {
                listed.consumer().ifPresent(consumer -> target.putIfAbsent("consumer", consumer));
            }
            html.put("event", row);
            html.put("listed", listed);
            html.put("target", target);
        } else if (action.parameters().contains(Selection.FIELD)) {
            html.put(
                    "selected",
                    Selection.of(backend.operations, in).events().stream()
                            .map(new Queries(backend).finder()::listed)
                            .toList());
        }
    }

    /** A sentence after a space, or an empty text for an event that neither blocks its aggregate nor was skipped. */
    private static String orderOfRetry(EventDetails details) {
        EventInfo event = details.event();
        if (details.block()
                .filter(block -> block.held() && block.eventId().equals(event.id()))
                .isPresent()) {
            return " The events that it blocks follow in order.";
        }
        return event.state() == EventState.QUARANTINED && event.sequence().isPresent()
                ? " Its aggregate has continued without it, so it arrives out of order. A consumer with order=reject"
                        + " rejects it if it has processed a later event."
                : "";
    }

    /** These actions have no dry run on their pages, so the form is their preview. */
    private void nameConsumers(Parameters in) {
        if (action == OperatorAction.DISCARD || action == OperatorAction.SKIP || action == OperatorAction.REPUBLISH) {
            List<EventInfo> unpublished = backend.operations.show(in.id()).stream()
                    .map(EventDetails::event)
                    .filter(event -> event.state() != EventState.PUBLISHED)
                    .toList();
            html.put("affected", new Actions(backend).affectedBy(unpublished));
        }
    }

    /** Shows a channel of parked events as its two parts. */
    private static Map<String, String> withConsumer(Parameters target) {
        Map<String, String> shown = new LinkedHashMap<>(target.values());
        target.optional("channel").flatMap(ParkingChannel::parse).ifPresent(parked -> {
            shown.put("channel", parked.channel());
            shown.putIfAbsent("consumer", parked.consumer());
        });
        return shown;
    }

    /** The target travels in the form's URL, because browsers alter line breaks in fields. */
    private void describe(Parameters in) {
        Parameters target = target(in);
        html.putInput(action, in);
        html.put(
                "ciphertext",
                isCiphertext(
                        in.optional("contentType").orElse(""),
                        in.optional("encoding").orElse("")));
        html.put("title", action.title);
        html.put("description", action.description);
        html.put("bulk", action.isBulk());
        html.put("countsFirst", action.countsFirst());
        html.put("irreversible", action.isIrreversible());
        html.put("target", withConsumer(target));
        html.put("targetQuery", target.query());
        html.put("submitTo", (action == OperatorAction.REPAIR ? OperatorAction.REVEAL : action).path());
    }
}
