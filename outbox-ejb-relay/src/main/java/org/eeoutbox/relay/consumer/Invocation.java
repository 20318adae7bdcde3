package org.eeoutbox.relay.consumer;

import java.util.Optional;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.tenant.AfterBeginException;

/** One call of a consumer method that is ready to be made. Used once. */
public final class Invocation {

    private final Invoker invoker;
    private final ConsumerBean target;
    private final EventSelector.Choice choice;
    private final Call call;
    private final Attempt attempt;

    Invocation(Invoker invoker, ConsumerBean target, EventSelector.Choice choice, Call call, Attempt attempt) {
        this.invoker = invoker;
        this.target = target;
        this.choice = choice;
        this.call = call;
        this.attempt = attempt;
    }

    public Call call() {
        return call;
    }

    /**
     * Decodes the payload and calls the bean, as the tenant and in a request context.
     *
     * @return the failure, redacted if the event is encrypted; also an {@code Error}, which must not end the channel
     */
    public Optional<Throwable> run(TenantScope tenant) {
        try {
            tenant.call(this::inRequest);
            return Optional.empty();
        } catch (Throwable e) {
            // After a timeout or a nack, what the method throws is only a consequence.
            return Optional.of(invoker.redact(
                    call.event().metadata(),
                    blameTenant(call.outcome().failure().orElse(e))));
        }
    }

    /** A transaction that cannot be prepared is like a tenant that cannot be entered. */
    private static Throwable blameTenant(Throwable failure) {
        return Causes.of(failure)
                .filter(AfterBeginException.class::isInstance)
                .findFirst()
                .<Throwable>map(hook -> new TenantException(String.valueOf(hook.getMessage()), hook.getCause()))
                .orElse(failure);
    }

    private boolean inRequest() throws Exception {
        try (Requests.Request request = invoker.requests().open()) {
            request.activate();
            Object payload = invoker.payload(target, choice, call.event());
            CurrentDelivery delivery = new CurrentDelivery(
                    target.consumer().signature(), call.event().metadata(), call.outcome(), attempt.request());
            target.call(invoker.beanManager(), invoker.support(), payload, delivery, attempt);
            return true;
        }
    }
}
