package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consumers without the inbox that save an invoice, and then throw a checked exception three times. */
@OutboxTest(
        beans = CheckedExceptionsTest.App.class,
        config = {"outbox.channels=calls", "outbox.attempts.max=5"})
@Tag("smoke")
public class CheckedExceptionsTest {

    private static final Queue<Exception> FAILURES = new ConcurrentLinkedQueue<>();

    /** Each method takes the events whose type is its name. */
    public static class App {

        @ApplicationException
        public static class Declined extends Exception {
            private static final long serialVersionUID = 1L;
        }

        public static class Expired extends Declined {
            private static final long serialVersionUID = 1L;
        }

        @ApplicationException(inherited = false)
        public static class Rejected extends Exception {
            private static final long serialVersionUID = 1L;
        }

        public static class Forged extends Rejected {
            private static final long serialVersionUID = 1L;
        }

        @Stereotype
        @Transactional
        @Retention(RetentionPolicy.RUNTIME)
        public @interface Service {}

        @InterceptorBinding
        @Retention(RetentionPolicy.RUNTIME)
        public @interface Retrying {}

        /** Has the priority of Fault Tolerance's {@code @Retry}. */
        @Retrying
        @Interceptor
        @Priority(Interceptor.Priority.PLATFORM_AFTER + 10)
        public static class Retries {
            @AroundInvoke
            Object retry(InvocationContext call) throws Exception {
                try {
                    return call.proceed();
                } catch (IOException e) {
                    return retry(call);
                }
            }
        }

        @InterceptorBinding
        @Retention(RetentionPolicy.RUNTIME)
        public @interface Committing {}

        /** Runs outside the container's interceptors. */
        @Committing
        @Interceptor
        @Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
        public static class Commits {
            @Resource
            UserTransaction user;

            @AroundInvoke
            Object commit(InvocationContext call) throws Exception {
                user.begin();
                try {
                    return call.proceed();
                } finally {
                    user.commit();
                }
            }
        }

        @ApplicationScoped
        public static class Journal {
            @Transactional(Transactional.TxType.REQUIRES_NEW)
            public void bill() throws Exception {
                saveAndFail();
            }
        }

        @ApplicationScoped
        public static class Billing {
            @Inject
            Journal journal;

            @Incoming("calls")
            @Transactional
            public void required(@ConsumedEvent(type = "required") String event) throws Exception {
                saveAndFail();
            }

            @Incoming("calls")
            @Transactional(Transactional.TxType.REQUIRES_NEW)
            public void requiresNew(@ConsumedEvent(type = "requiresNew") String event) throws Exception {
                saveAndFail();
            }

            @Incoming("calls")
            @Transactional(dontRollbackOn = IOException.class)
            public void exempt(@ConsumedEvent(type = "exempt") String event) throws Exception {
                saveAndFail();
            }

            @Incoming("calls")
            @Transactional
            public void delegating(@ConsumedEvent(type = "delegating") String event) throws Exception {
                journal.bill();
            }

            @Incoming("calls")
            @Committing
            public void intercepted(@ConsumedEvent(type = "intercepted") String event) throws Exception {
                saveAndFail();
            }

            @Incoming("calls")
            @Transactional
            @Retrying
            public void retrying(@ConsumedEvent(type = "retrying") String event) throws Exception {
                fail();
                Effects.add("invoice");
            }
        }

        @ApplicationScoped
        @Transactional(dontRollbackOn = IOException.class)
        public static class Lenient {
            @Incoming("calls")
            public void ofClass(@ConsumedEvent(type = "ofClass") String event) throws Exception {
                saveAndFail();
            }

            @Incoming("calls")
            @Transactional
            public void overriding(@ConsumedEvent(type = "overriding") String event) throws Exception {
                saveAndFail();
            }
        }

        @ApplicationScoped
        @Service
        public static class Stereotyped {
            @Incoming("calls")
            public void stereotyped(@ConsumedEvent(type = "stereotyped") String event) throws Exception {
                saveAndFail();
            }
        }

        @Stateless
        public static class Ejb {
            @Incoming("calls")
            public void ejb(@ConsumedEvent(type = "ejb") String event) throws Exception {
                saveAndFail();
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Outbox messages;

    @Inject
    App.Billing billing;

    @BeforeEach
    void createTheTable() {
        FAILURES.clear();
        Effects.create();
    }

    @ParameterizedTest
    @CsvSource({
        "required, java.io.IOException, 1",
        "requiresNew, java.io.IOException, 1",
        "stereotyped, java.io.IOException, 1",
        "overriding, java.io.IOException, 1",
        "ejb, java.io.IOException, 1",
        "exempt, java.sql.SQLWarning, 1",
        "ejb, Forged, 1",
        "exempt, java.io.FileNotFoundException, 4",
        "ofClass, java.io.IOException, 4",
        "ejb, Declined, 4",
        "ejb, Expired, 4",
        "ejb, Rejected, 4",
        "required, Declined, 4",
        "delegating, java.io.IOException, 4",
        "intercepted, java.io.IOException, 4"
    })
    void onlyTheMethodsOwnTransactionRollsBackUnlessTheExceptionIsExempt(String method, String thrown, int invoices)
            throws ReflectiveOperationException {
        Class<?> type = Class.forName(thrown.contains(".") ? thrown : App.class.getName() + "$" + thrown);
        FAILURES.addAll(Collections.nCopies(3, (Exception) type.getConstructor().newInstance()));
        append(method);

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(catchThrowable(outbox::relay)).hasStackTraceContaining(type.getName());
        }
        outbox.relay();

        assertThat(Effects.all()).hasSize(invoices);
        assertThat(outbox.pending()).isEmpty();
    }

    @Test
    void aRetryInsideTheTransactionCommitsInOneDelivery() {
        FAILURES.addAll(Collections.nCopies(3, new IOException()));
        append("retrying");

        outbox.relay();

        assertThat(Effects.all()).containsExactly("invoice");
        assertThat(outbox.pending()).isEmpty();
    }

    @Test
    void aDirectCallKeepsTheContainersRules() {
        FAILURES.add(new FileNotFoundException());

        assertThatThrownBy(() -> billing.required("{}")).isInstanceOf(FileNotFoundException.class);

        assertThat(Effects.all()).containsExactly("invoice");
    }

    private void append(String type) {
        outbox.inTransaction(() -> messages.append(OutboxMessage.about("call", "1")
                .type(type)
                .channel("calls")
                .json("{}")
                .build()));
    }

    private static void saveAndFail() throws Exception {
        Effects.add("invoice");
        fail();
    }

    private static void fail() throws Exception {
        Exception failure = FAILURES.poll();
        if (failure != null) {
            throw failure;
        }
    }
}
