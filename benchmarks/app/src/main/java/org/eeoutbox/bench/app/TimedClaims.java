package org.eeoutbox.bench.app;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessProducer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.bench.kit.Stage;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.jpa.wiring.stores.JdbcStore;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Times the relay's claims from outside, through proxies of its store and its pool. Only {@code bin/bench stages} registers it. */
@NullMarked
public class TimedClaims implements Extension {

    private static final int SHARDS = 8;

    /** When the thread's present claim prepared each of its statements; null outside a claim. */
    private static final ThreadLocal<@Nullable List<Long>> STATEMENTS = new ThreadLocal<>();

    void replaceStore(@Observes ProcessProducer<?, OutboxStore> event) {
        event.configureProducer().produceWith(context -> {
            JdbcStore store = CDI.current().select(JdbcStore.class).get();
            DataSource pool = timed(DataSource.class, TimedSource.forRelay(store.relaySource()));
            return timed(OutboxStore.class, new JdbcOutboxStore(pool, store.schema(), SHARDS, true));
        });
    }

    private static <T> T timed(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                TimedClaims.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return call(target, method, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws ReflectiveOperationException {
        List<Long> statements = STATEMENTS.get();
        if (statements != null && method.getName().equals("prepareStatement")) {
            statements.add(StageTimes.now());
        }
        return switch (method.getName()) {
            case "getConnection", "forOneThread" -> timed(method.getReturnType(), method.invoke(target, arguments));
            case "claim", "claimAlso" -> claim(target, method, arguments);
            default -> method.invoke(target, arguments);
        };
    }

    private static Optional<Claim> claim(Object target, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        long begun = StageTimes.now();
        List<Long> statements = new ArrayList<>();
        STATEMENTS.set(statements);
        Optional<Claim> claim = ((Optional<?>) method.invoke(target, arguments)).map(Claim.class::cast);
        STATEMENTS.remove();
        long read = StageTimes.now();
        for (OutboxStore.Claimed row : claim.map(Claim::events).orElse(List.of())) {
            int event = Payloads.number(row.event().message().payload().orElseThrow());
            StageTimes.begin(event, Stage.CONNECTION, begun);
            StageTimes.begin(event, Stage.LOCK, statements.get(0));
            StageTimes.begin(event, Stage.READ, statements.get(Math.min(1, statements.size() - 1)));
            StageTimes.begin(event, Stage.SEND, read);
        }
        return claim.map(each -> timed(Claim.class, each));
    }
}
