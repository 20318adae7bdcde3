package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import javax.naming.CommunicationException;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JndiCheckTest {
    private static final Map<String, Object> BOUND = new HashMap<>();

    private final Logger logger = Logger.getLogger("org.eeoutbox.jms");
    private final List<String> log = new ArrayList<>();
    private long now;

    /** Looks names up in {@link #BOUND}, and throws the exceptions that it finds there. */
    public static class Naming implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return (Context) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Context.class}, (self, method, arguments) -> {
                        if (!method.getName().equals("lookup")) {
                            return null;
                        }
                        Object found = BOUND.getOrDefault((String) arguments[0], new NameNotFoundException());
                        if (found instanceof NamingException failure) {
                            throw failure;
                        }
                        return found;
                    });
        }
    }

    @BeforeEach
    void bindTheFactory() {
        logger.setFilter(entry -> !log.add(entry.getMessage()));
        bind("ConnectionFactory", ConnectionFactory.class);
    }

    @AfterEach
    void reset() {
        logger.setFilter(null);
        BOUND.clear();
    }

    @Test
    void aMissingDestinationIsLoggedOnce() {
        runForAMinute(check("jms/odrers"));

        assertThat(log)
                .singleElement()
                .asString()
                .contains("OUTBOX-504 Channel 'orders'", "'jms/odrers'", "'destination'");
    }

    @Test
    void aMissingFactoryIsLoggedForATemplateToo() {
        BOUND.clear();

        runForAMinute(check("jms/{aggregateType}"));

        assertThat(log).singleElement().asString().contains("OUTBOX-504", "no connection factory 'ConnectionFactory'");
    }

    @Test
    void aQueueThatIsBoundJustAfterTheStartIsNotLogged() {
        JndiCheck check = check("jms/orders");
        check.runIfDue();
        now += JndiCheck.SECOND_LOOKUP.toNanos() - 1;
        check.runIfDue();

        bind("jms/orders", Queue.class);
        runForAMinute(check);

        assertThat(log).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms/{aggregateType}", "orders"})
    void aTemplateOrTheBrokersOwnNameIsNotLookedUp(String destination) {
        runForAMinute(check(destination));

        assertThat(log).isEmpty();
    }

    @Test
    void anOutageOfJndiIsNoMissingName() {
        BOUND.put("ConnectionFactory", new CommunicationException());

        runForAMinute(check("jms/orders"));

        assertThat(log).isEmpty();
    }

    private JndiCheck check(String destination) {
        Map<String, String> values =
                Map.of("initial-context-factory", Naming.class.getName(), "destination", destination);
        JmsSettings settings = new JmsSettings("orders", name -> Optional.ofNullable(values.get(name)), name -> name);
        return new JndiCheck(settings, Runnable::run, () -> now);
    }

    private void runForAMinute(JndiCheck check) {
        for (int second = 0; second < 60; second++) {
            now += 1_000_000_000L;
            check.runIfDue();
        }
    }

    /** Any call fails, so the check cannot connect. */
    private static void bind(String name, Class<?> type) {
        BOUND.put(
                name,
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    throw new AssertionError(method);
                }));
    }
}
