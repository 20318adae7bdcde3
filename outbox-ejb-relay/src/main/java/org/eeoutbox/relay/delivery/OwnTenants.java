package org.eeoutbox.relay.delivery;

import jakarta.enterprise.inject.Instance;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.relay.EventNames;
import org.eeoutbox.relay.consumer.RequestContexts;
import org.eeoutbox.relay.delivery.local.LocalDestination;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Lets a tenant store publish only the events of its own tenants. A copy of a database has the original's events, which
 * would otherwise reach brokers and run as the original's tenant, even after the original has cancelled them. The
 * default store needs no such check, since it has events of any tenant by design. Thread-safe.
 *
 * <p>If {@code Tenants.storeOf} has thrown for a tenant at every call since the relay started, that tenant's events
 * wait as {@code wrong-store} too.
 */
public final class OwnTenants {

    private static final LogMessage KEPT = () -> new LogMessage.Definition(
            "org.eeoutbox.relay", 360, Level.WARNING, "Event %s of channel %s is kept and not published. %s");

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_TENANTS = 100_000;

    /** The cached result of asking the application whether a tenant belongs to this store. */
    private record Answer(Optional<String> whyNotHere, boolean retired, long at) {}

    private final Destinations destinations;
    private final Store store;
    private final Stores stores;
    private final RequestContexts requests;
    private final EventNames names;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final LongSupplier clock;
    private final LogLimiter limiter;

    private OwnTenants(
            Destinations destinations, Store store, Instance<Object> beans, EventNames names, LongSupplier nanoClock) {
        this.destinations = destinations;
        this.store = store;
        this.names = names;
        this.clock = nanoClock;
        this.limiter = new LogLimiter(nanoClock);
        this.stores = beans.select(Stores.class).get();
        this.requests = new RequestContexts(beans);
    }

    /** Restricts a store's destinations to the events of its own tenants. Does not block. */
    public static Destinations only(
            Destinations destinations, Store store, Instance<Object> beans, EventNames names, LongSupplier nanoClock) {
        return store.name().equals(Tenants.DEFAULT_STORE)
                ? destinations
                : destinations.keeping(new OwnTenants(destinations, store, beans, names, nanoClock)::whyKept);
    }

    private Optional<Destinations.Kept> whyKept(Claimed row) {
        OutboxEvent event = row.event();
        return TenantNames.of(event.message())
                .or(() -> ParkedCopy.tenant(event.message()))
                .map(this::answerFor)
                .filter(answer -> !isDropped(event, answer))
                .flatMap(Answer::whyNotHere)
                .map(reason -> new Destinations.Kept(
                        Failed.WRONG_STORE,
                        reason,
                        () -> KEPT.limited(
                                limiter,
                                "",
                                null,
                                names.of(event),
                                EventNames.channel(event.channel()),
                                Log.oneLine(reason))));
    }

    /**
     * Whether an event belongs to a retired tenant and goes to local consumers. Their delivery drops it, so its store
     * does not matter.
     */
    private boolean isDropped(OutboxEvent event, Answer answer) {
        return answer.retired() && destinations.byChannel().apply(event.channel()) instanceof LocalDestination;
    }

    private Answer answerFor(String tenant) {
        Answer last = answers.get(tenant);
        if (last != null && clock.getAsLong() - last.at() < MAX_AGE_NANOS) {
            return last;
        }
        if (answers.size() >= MAX_TENANTS) {
            answers.clear();
        }
        // An invalid tenant name must not reach the application's bean. The event's delivery reports it.
        Optional<String> whyNotHere = TenantNames.whyInvalid(tenant).isPresent() ? Optional.empty() : ask(tenant, last);
        Answer answer = new Answer(whyNotHere, whyNotHere.isPresent() && isRetired(tenant), clock.getAsLong());
        answers.put(tenant, answer);
        return answer;
    }

    /**
     * Returns why a tenant does not belong to this store; empty if it does. If {@code Tenants.storeOf} fails, the
     * previous result is used.
     */
    private Optional<String> ask(String tenant, @Nullable Answer last) {
        String here = "It is in the store '" + store.name() + "', but ";
        try {
            Store own = requests.within(() -> stores.of(tenant));
            return own.name().equals(store.name()) || own.hasTablesOf(store)
                    ? Optional.empty()
                    : Optional.of(here + "its tenant '" + tenant + "' has the store '" + own.name() + "'." + fix());
        } catch (OutboxConfigurationException e) {
            return Optional.of(here + "the store of its tenant '" + tenant + "' is not listed." + fix());
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            return last != null
                    ? last.whyNotHere()
                    : Optional.of(here + "Tenants.storeOf has failed for its tenant '" + tenant + "': " + e);
        }
    }

    private boolean isRetired(String tenant) {
        try {
            return requests.within(() -> stores.tenants().orElseThrow().isRetired(tenant));
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            return false; // The tenant's events stay, and are reported.
        }
    }

    private static String fix() {
        return " If this database is a copy, erase that tenant in it (outboxctl erase-tenant). Otherwise correct"
                + " Tenants.storeOf, or move the tenant's rows to its store.";
    }
}
