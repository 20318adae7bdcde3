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
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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
        // A baseline's store may lack an interface, so none is named here.
        Class<?>[] types = target instanceof OutboxStore ? target.getClass().getInterfaces() : new Class<?>[] {type};
        return type.cast(Proxy.newProxyInstance(
                TimedClaims.class.getClassLoader(), types, (proxy, method, arguments) -> {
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
            case "claim", "claimAlso", "claimAll" -> claim(target, method, arguments);
            default -> method.invoke(target, arguments);
        };
    }

    private static Object claim(Object target, Method method, Object[] arguments) throws ReflectiveOperationException {
        long begun = StageTimes.now();
        List<Long> statements = new ArrayList<>();
        STATEMENTS.set(statements);
        Object result = method.invoke(target, arguments);
        STATEMENTS.remove();
        long read = StageTimes.now();
        Stream<?> claims =
                result instanceof Map<?, ?> joint ? joint.values().stream() : ((Optional<?>) result).stream();
        for (OutboxStore.Claimed row :
                claims.flatMap(claim -> ((Claim) claim).events().stream()).toList()) {
            int event = Payloads.number(row.event().message().payload().orElseThrow());
            StageTimes.begin(event, Stage.CONNECTION, begun);
            StageTimes.begin(event, Stage.LOCK, statements.get(0));
            StageTimes.begin(event, Stage.READ, statements.get(Math.min(1, statements.size() - 1)));
            StageTimes.begin(event, Stage.SEND, read);
        }
        return result instanceof Optional<?> single ? single.map(each -> timed(Claim.class, each)) : result;
    }
}
