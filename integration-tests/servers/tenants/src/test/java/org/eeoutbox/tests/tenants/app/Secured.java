package org.eeoutbox.tests.tenants.app;

import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Specializes;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.Outboxed;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.examples.tenants.Account;
import org.eeoutbox.examples.tenants.Accounts;
import org.eeoutbox.examples.tenants.SecuredTenants;
import org.eeoutbox.spi.Tenants;

/** A consumer for each way in which a transaction begins. Each credits an account under row-level security. */
public final class Secured {
    private Secured() {}

    @Outboxed(aggregate = "account", type = "batched", channel = "batched")
    public record Batched(@AggregateId long account, long amount) {}

    @Outboxed(aggregate = "account", type = "transactional", channel = "transactional")
    public record OwnTransaction(@AggregateId long account, long amount) {}

    @Outboxed(aggregate = "account", type = "ejb", channel = "ejb")
    public record ToEjb(@AggregateId long account, long amount) {}

    @Outboxed(aggregate = "account", type = "delegated", channel = "delegated")
    public record Delegated(@AggregateId long account, long amount, String to) {}

    @Outboxed(aggregate = "account", type = "nested", channel = "nested")
    public record Nested(@AggregateId long account, long amount, String to) {}

    /** Records each call through plain JDBC, which sees the variable only if it shares the transaction. */
    @Specializes
    @ApplicationScoped
    public static class RecordingTenants extends SecuredTenants {
        @Inject
        @ConfigProperty(name = "tests.data-source")
        String dataSource;

        @Override
        public void afterBegin(String tenant) {
            super.afterBegin(tenant);
            try (Connection connection =
                            InitialContext.<DataSource>doLookup(dataSource).getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("INSERT INTO prepared VALUES (txid_current(), current_tenant())");
            } catch (SQLException | NamingException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @ApplicationScoped
    public static class Ledger {
        @PersistenceContext
        EntityManager em;

        public void credit(long account, long amount) {
            em.find(Account.class, account).add(amount);
        }

        @Transactional
        public void inTransaction(long account, long amount) {
            credit(account, amount);
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void inNewTransaction(long account, long amount) {
            credit(account, amount);
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Checked {}

    /** An application's interceptor that reads the tenant's rows before the consumer does. */
    @Checked
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Check {
        @Inject
        Ledger ledger;

        @AroundInvoke
        Object read(InvocationContext call) throws Exception {
            ledger.credit(1, 0);
            return call.proceed();
        }
    }

    @ApplicationScoped
    public static class Consumers {
        @Inject
        Ledger ledger;

        @Inject
        LedgerEjb ejb;

        @Inject
        Tenants tenants;

        @Inject
        Inbox inbox;

        @Incoming("batched")
        @Idempotent("batched")
        public void on(Batched event) {
            ledger.credit(event.account(), event.amount());
        }

        @Checked
        @Transactional
        @Incoming("transactional")
        public void on(OwnTransaction event) {
            ledger.credit(event.account(), event.amount());
        }

        @Incoming("delegated")
        public void on(Delegated event) {
            delegate(event.to(), event.account(), event.amount());
        }

        @Incoming("nested")
        @Idempotent("nested")
        public void on(Nested event) {
            delegate(event.to(), event.account(), event.amount());
        }

        private void delegate(String to, long account, long amount) {
            switch (to) {
                case "required" -> ledger.inTransaction(account, amount);
                case "new" -> ledger.inNewTransaction(account, amount);
                case "ejb" -> ejb.credit(account, amount);
                case "inbox" -> process(account, amount);
                case "partner" -> {
                    ledger.credit(account, amount);
                    tenants.runAs("globex", () -> process(account + 1, amount));
                    ledger.credit(account, amount);
                }
                default -> throw new IllegalArgumentException(to);
            }
        }

        private void process(long account, long amount) {
            inbox.process(
                    ReceivedEvent.of(UUID.randomUUID().toString()), "by-hand", () -> ledger.credit(account, amount));
        }
    }

    /** Only its field matters, of which the deployment is warned. */
    @ApplicationScoped
    public static class BeanManaged {
        @Resource
        UserTransaction transaction;
    }

    @ApplicationScoped
    public static class Payer {
        @Inject
        Event<Object> events;

        @Transactional
        public void pay(String kind, long account, long amount) {
            String to = kind.substring(kind.indexOf('-') + 1);
            events.fire(
                    switch (kind.replaceFirst("-.*", "")) {
                        case "batched" -> new Batched(account, amount);
                        case "transactional" -> new OwnTransaction(account, amount);
                        case "ejb" -> new ToEjb(account, amount);
                        case "delegated" -> new Delegated(account, amount, to);
                        case "nested" -> new Nested(account, amount, to);
                        default -> throw new IllegalArgumentException(kind);
                    });
        }
    }

    @WebServlet("/remote/pay")
    public static class Pay extends HttpServlet {
        private static final long serialVersionUID = 1;

        @Inject
        transient Tenants tenants;

        @Inject
        transient Accounts accounts;

        @Inject
        transient Payer payer;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            String kind = request.getParameter("kind");
            long account = Long.parseLong(request.getParameter("account"));
            long amount = Long.parseLong(request.getParameter("amount"));
            tenants.runAs(request.getParameter("tenant"), () -> {
                if (kind.equals("payments")) {
                    accounts.pay(account, amount);
                } else {
                    payer.pay(kind, account, amount);
                }
            });
        }
    }
}
