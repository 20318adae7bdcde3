package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundConstruct;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each way of calling a session bean reaches its injected instance, with its interceptors and its transaction. */
@NullMarked
class SessionBeanInterceptionTest {
    private static final Container CONTAINER = new Container();

    @BeforeAll
    static void deploy() throws Exception {
        CONTAINER.start(
                Deployment.of(SessionBeanInterceptionTest.class).change(List.of(Shop.class, Beans.class), List.of()),
                Map.of());
    }

    @AfterAll
    static void undeploy() {
        CONTAINER.close();
    }

    private static <T> T bean(Class<T> type) {
        return CONTAINER.beans().select(type).get();
    }

    @Test
    void interceptorsAndCallbacksRunOnceAndInOrder() {
        Instance<Beans.Audited> audited = CONTAINER.beans().select(Beans.Audited.class);
        audited.get().outer();
        audited.destroy(audited.get());

        assertThat(bean(Beans.Journal.class).lines())
                .containsExactly(
                        "before constructor",
                        "constructor",
                        "initializer",
                        "before start",
                        "start",
                        "around outer",
                        "own around outer",
                        "inner",
                        "stop");
    }

    @Test
    void onlyACallThroughAReferenceStartsANewTransaction() {
        assertThat(bean(Beans.Store.class).keepsTransactionThroughThis()).isTrue();
        assertThat(bean(Beans.Store.class).keepsTransactionThroughReference()).isFalse();
    }

    @Test
    void inheritedAndBridgedMethodsHaveTheirTransactionAttribute() {
        Beans.Store store = bean(Beans.Store.class);
        Base<String> base = store;
        Function<String, @Nullable Object> function = store;

        assertThat(store.inherited()).isNotNull();
        assertThat(store.byDefault()).isNotNull();
        assertThat(store.fluent().inherited()).isNotNull();
        assertThat(function.apply("tea")).isNotNull();
        assertThat(base.overridden("tea")).isNotNull();
        assertThat(base.bounded("tea")).isNotNull();
        assertThat(base.several(new String[0])).isNotNull();
        assertThat(store.overridden(1)).isNull();
        assertThat(store.transaction()).isNull();
    }

    @Test
    void observersAndProducersReachTheInstance() {
        bean(BeanManager.class).getEvent().fire(new Ping());

        assertThat(bean(Beans.Store.class).pings()).containsExactly(true);
        assertThat(bean(Label.class).text()).isEqualTo("1 ping");
        assertThat(bean(Beans.WithPrivateObserver.class).pings()).isEqualTo(1);
    }

    @Test
    void decoratorsApply() {
        assertThat(bean(Greeter.class).greet()).isEqualTo("in a transaction: true!");
    }

    record Ping() {}

    record Label(String text) {}

    public interface Greeter {
        String greet();
    }

    public interface Defaults {
        @Nullable
        Object transaction();

        default @Nullable Object byDefault() {
            return transaction();
        }
    }

    /** Not public, so the compiler gives a public subclass a bridge for each public method. */
    abstract static class Base<T> {
        @Resource
        private TransactionSynchronizationRegistry registry;

        @TransactionAttribute(TransactionAttributeType.SUPPORTS)
        public @Nullable Object transaction() {
            return registry.getTransactionKey();
        }

        public @Nullable Object inherited() {
            return transaction();
        }

        @TransactionAttribute(TransactionAttributeType.NEVER)
        public abstract @Nullable Object overridden(T value);

        @TransactionAttribute(TransactionAttributeType.NEVER)
        public abstract <S extends T> @Nullable S bounded(S value);

        @TransactionAttribute(TransactionAttributeType.NEVER)
        public abstract @Nullable Object several(T[] values);
    }

    public static class Audit {
        @Inject
        Beans.Journal journal;

        @AroundConstruct
        void construct(InvocationContext call) throws Exception {
            journal.add("before constructor");
            call.proceed();
        }

        @PostConstruct
        void start(InvocationContext call) throws Exception {
            journal.add("before start");
            call.proceed();
        }

        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            journal.add("around " + call.getMethod().getName());
            return call.proceed();
        }
    }

    static class Beans {
        @ApplicationScoped
        public static class Journal {
            private final List<String> lines = new ArrayList<>();

            void add(String line) {
                lines.add(line);
            }

            List<String> lines() {
                return lines;
            }
        }

        @Stateless
        @Interceptors(Audit.class)
        public static class Audited {
            private final Journal journal;

            @Inject
            Audited(Journal journal) {
                this.journal = journal;
                journal.add("constructor");
            }

            @Inject
            public void initialize() {
                journal.add("initializer");
            }

            @PostConstruct
            void start() {
                journal.add("start");
            }

            @PreDestroy
            void stop() {
                journal.add("stop");
            }

            @AroundInvoke
            Object around(InvocationContext call) throws Exception {
                journal.add("own around " + call.getMethod().getName());
                return call.proceed();
            }

            public void outer() {
                inner();
            }

            public void inner() {
                journal.add("inner");
            }
        }

        @Singleton
        public static class Store extends Base<String> implements Function<String, @Nullable Object>, Defaults {
            private final List<Boolean> pings = new ArrayList<>();

            @EJB
            Store self;

            public boolean keepsTransactionThroughThis() {
                return Objects.equals(transaction(), apart());
            }

            public boolean keepsTransactionThroughReference() {
                return Objects.equals(transaction(), self.apart());
            }

            @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
            public @Nullable Object apart() {
                return transaction();
            }

            public Store fluent() {
                return this;
            }

            @Override
            public @Nullable Object apply(String value) {
                return transaction();
            }

            @Override
            public @Nullable Object overridden(String value) {
                return transaction();
            }

            @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
            public @Nullable Object overridden(Integer value) {
                return transaction();
            }

            @Override
            public <S extends String> @Nullable S bounded(S value) {
                return transaction() == null ? null : value;
            }

            @Override
            public @Nullable Object several(String[] values) {
                return transaction();
            }

            public void on(@Observes Ping ping) {
                pings.add(transaction() != null);
            }

            @Produces
            public Label label() {
                return new Label(pings.size() + " ping");
            }

            public List<Boolean> pings() {
                return pings;
            }
        }

        @Singleton
        public static class WithPrivateObserver {
            private int pings;

            @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // CDI calls it.
            private void on(@Observes Ping ping) {
                pings++;
            }

            public int pings() {
                return pings;
            }
        }

        @Stateless
        public static class Decorated implements Greeter {
            @Resource
            TransactionSynchronizationRegistry registry;

            @Override
            public String greet() {
                return "in a transaction: " + (registry.getTransactionKey() != null);
            }
        }

        @Decorator
        @Priority(1)
        public static class Loud implements Greeter {
            @Inject
            @Delegate
            Greeter greeter;

            @Override
            public String greet() {
                return greeter.greet() + "!";
            }
        }
    }
}
