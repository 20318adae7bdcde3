package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.releases.ReleasedPrograms.Journal;
import org.eeoutbox.tests.releases.ReleasedPrograms.Paid;

/** One more of the {@link ReleasedPrograms}. It is apart from them, since release 6 does not deploy it. */
public final class TemplateProgram {

    private TemplateProgram() {}

    @Idempotent("template")
    public abstract static class Base {
        @Incoming("template")
        public void on(Paid event) {
            apply(event);
        }

        protected abstract void apply(Paid event);
    }

    @ApplicationScoped
    public static class Totals extends Base {
        @Inject
        Journal journal;

        @Override
        protected void apply(Paid event) {
            journal.add("total " + event.account() + event.number());
        }
    }
}
