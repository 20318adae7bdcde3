package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** A consumer and an observer for each transaction phase. */
@ApplicationScoped
public class Observers {
    public record Drafted(Note note) {}

    public record Approvable(Note note) {}

    public record Invoiced(int number) {}

    public record Closed() {}

    public record Risked(int number) {}

    @RequestScoped
    public static class Request {
        private int number;

        public int getNumber() {
            return number;
        }

        public void setNumber(int number) {
            this.number = number;
        }
    }

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Object> events;

    @Inject
    Mailbox mailbox;

    @Inject
    Request request;

    @Incoming("in-progress")
    @Idempotent("in-progress")
    public void draft(Events.InProgress event) {
        events.fire(new Drafted(note("in-progress", event.number())));
    }

    public void check(@Observes Drafted drafted) {
        drafted.note().append("checked");
    }

    @Incoming("before-completion")
    @Idempotent("before-completion")
    public void submit(Events.BeforeCompletion event) {
        events.fire(new Approvable(note("before-completion", event.number())));
    }

    public void approve(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Approvable approvable) {
        approvable.note().append("approved");
    }

    @Incoming("after-success")
    @Idempotent("after-success")
    public void invoice(Events.AfterSuccess event) {
        note("after-success", event.number());
        events.fire(new Invoiced(event.number()));
    }

    /** The mail server is slow, and its client can be interrupted. */
    public void mail(@Observes(during = TransactionPhase.AFTER_SUCCESS) Invoiced invoiced) throws InterruptedException {
        Thread.sleep(200);
        mailbox.send("after-success", invoiced.number());
    }

    @Incoming("after-completion")
    @Idempotent("after-completion")
    public void close(Events.AfterCompletion event) {
        note("after-completion", event.number());
        request.setNumber(event.number());
        events.fire(new Closed());
    }

    public void report(@Observes(during = TransactionPhase.AFTER_COMPLETION) Closed closed) {
        mailbox.send("after-completion", request.getNumber());
    }

    @Incoming("after-failure")
    @Idempotent("after-failure")
    public void risk(Events.AfterFailure event) {
        note("after-failure", event.number());
        events.fire(new Risked(event.number()));
    }

    public void alarm(@Observes(during = TransactionPhase.AFTER_FAILURE) Risked risked) {
        mailbox.send("after-failure", risked.number());
    }

    private Note note(String consumer, int number) {
        Note note = new Note(consumer, number, "invoice");
        em.persist(note);
        return note;
    }
}
