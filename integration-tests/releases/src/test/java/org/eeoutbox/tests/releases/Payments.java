package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;

/** The application of {@link RollingUpgradeIT}. It also runs on the jars of the last release, and so must use nothing newer. */
@Path("payments")
@ApplicationScoped
public class Payments {

    @ConsumedEvent(type = "paid")
    public record Paid(String account, int number) {}

    @Outboxed(aggregate = "account", type = "charged", channel = "charges")
    public record Charged(@AggregateId String account, int number) {}

    @Inject
    Event<Charged> charged;

    /** Unlike the bean OutboxOperations, it needs no login. */
    @Inject
    OperationsDatabase database;

    @POST
    @Path("charge/{account}/{number}")
    @Transactional
    public void charge(@PathParam("account") String account, @PathParam("number") int number) {
        charged.fire(new Charged(account, number));
    }

    @POST
    @Path("{action: skip|discard}/{account}/{copy}")
    public void remove(
            @PathParam("action") String action, @PathParam("account") String account, @PathParam("copy") UUID copy) {
        OutboxOperations operations = database.as("operator");
        Intent intent = Intent.because("poison");
        Outcome outcome = action.equals("skip")
                ? operations.skip(new AggregateKey("payments@billing", "account", account), copy, intent)
                : operations.discard(copy, intent);
        if (!outcome.done()) {
            throw new IllegalStateException(outcome.explanation());
        }
    }

    /** Has the inbox check the order. */
    @ApplicationScoped
    public static class Billing {
        @Inject
        Effects effects;

        @Incoming("payments")
        @Idempotent("billing")
        public void paid(Paid event) {
            effects.add("billing", event.account(), event.number());
        }

        @Incoming("charges")
        @Idempotent("billing")
        public void charged(Charged event) {
            effects.add("billing", event.account(), event.number());
        }
    }

    /** Has no inbox, so that parking alone keeps its order. */
    @ApplicationScoped
    public static class Ledger {
        @Inject
        Effects effects;

        @Incoming("payments")
        public void paid(Paid event) {
            effects.add("ledger", event.account(), event.number());
        }

        @Incoming("charges")
        public void charged(Charged event) {
            effects.add("ledger", event.account(), event.number());
        }
    }
}
