package org.eeoutbox.console;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.authenticator.BasicAuthenticator;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.LoginConfig;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The servlet in one Tomcat for all subclasses. Its operations check no role, so every refusal is the console's own. */
abstract class EmbeddedConsole {

    static final String LONG_LOGIN = "alexandra.konstantinopoulou-whitfield.operations.example.com";
    static final Tables TABLES = new Tables("console");
    static final AtomicLong NANOS = new AtomicLong();
    static final URI BASE = start();
    static final Client OPERATOR = new Client(BASE, "operator");
    static final Client VIEWER = new Client(BASE, "viewer");
    static final Map<String, String> REASON = Map.of("reason", Tables.MARKUP);
    private static volatile List<StalledConsumer> stalled = List.of();
    private static volatile List<IncomingStatus> incoming = List.of();
    private static volatile List<InboxOnlyConsumer> inboxOnly = List.of();
    private static volatile Map<String, RelayStatus.Channel> relayed = Map.of();
    private static volatile Optional<String> problem = Optional.of(Tables.MARKUP);

    @BeforeEach
    void resetTables() {
        TABLES.reset();
        NANOS.addAndGet(DashboardCache.MAX_AGE.toNanos());
    }

    /** Parameters with which a route finds the blocked aggregate. */
    static Parameters valid(ConsoleRoute route) {
        Map<String, String> values = new HashMap<>();
        ConsoleRoute.names("channel aggregateType aggregateId type consumer reason")
                .forEach(name -> values.put(name, Tables.MARKUP));
        values.put(
                "id",
                (route == OperatorAction.ERASE_EVENT || route == OperatorAction.REPROCESS
                                ? Tables.PUBLISHED
                                : Tables.POISON)
                        .toString());
        values.put("ids", Tables.POISON.toString());
        values.put("from", "2020-01-01");
        values.put("payload", ConsoleJson.write(List.of(Tables.MARKUP)));
        values.put("includeUnpublished", "true");
        if (route != OperatorAction.REPROCESS
                && route != OperatorAction.PAUSE_CONSUMER
                && route != OperatorAction.RESUME_CONSUMER) {
            values.remove("consumer");
        }
        if (route == OperatorAction.DISCARD_UNPUBLISHED) {
            values.put("until", "2999-01-01");
        }
        values.keySet().retainAll(route.parameters());
        return new Parameters(values);
    }

    /** Gives an action something to do with its valid parameters. */
    static void makePossible(OperatorAction action) {
        switch (action) {
            case RESUME -> TABLES.sql("UPDATE outbox_channel SET paused_since = NOW()");
            case RETRY_ALL -> TABLES.postpone("retry", "ConnectException");
            case REPROCESS -> TABLES.processed(Tables.MARKUP, Tables.MARKUP, Tables.PUBLISHED);
            case PAUSE_CONSUMER -> TABLES.subscribe(Tables.MARKUP, Tables.MARKUP, true);
            case RESUME_CONSUMER -> {
                makePossible(OperatorAction.PAUSE_CONSUMER);
                TABLES.sql("UPDATE outbox_subscription SET paused_since = NOW()");
            }
            default -> {}
        }
    }

    static String url(ConsoleRoute route) {
        return route.path() + "?" + valid(route).query();
    }

    static String token() {
        return OPERATOR.get("restart-sequences").html().select("[name=csrf]").val();
    }

    @SuppressWarnings("UnnecessaryAssignment") // Tomcat injects nothing.
    private static URI start() {
        Tomcat tomcat = new Tomcat();
        tomcat.setSilent(true);
        tomcat.setBaseDir("target/tomcat");
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        tomcat.getConnector().setProperty("maxHttpRequestHeaderSize", "65536");
        for (String user : List.of("operator", "viewer", "guest")) {
            tomcat.addUser(user, Client.PASSWORD);
            tomcat.addRole(user, "outbox-" + user);
        }
        tomcat.addUser(LONG_LOGIN, Client.PASSWORD);
        tomcat.addRole(LONG_LOGIN, "outbox-operator");
        deploy(tomcat, "/unsecured", new ConsoleServlet());
        secure(deploy(tomcat, "/shop", new ConsoleServlet()));
        secure(deploy(tomcat, "/filtered", new AfterParameterFilter()));
        ConsoleServlet ofTenants = new ConsoleServlet();
        secure(deploy(tomcat, "/tenants", ofTenants));
        ofTenants.backend = TenantStores.BACKEND;
        try {
            tomcat.start();
        } catch (LifecycleException e) {
            throw new IllegalStateException(e);
        }
        return URI.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + "/shop/ops/");
    }

    static void stall(StalledConsumer... consumers) {
        stalled = List.of(consumers);
    }

    static void receive(IncomingStatus... channels) {
        incoming = List.of(channels);
    }

    static void haveOnlyTheInbox(InboxOnlyConsumer... consumers) {
        inboxOnly = List.of(consumers);
    }

    /** Replaces the node's one channel. */
    static void relay(Map<String, RelayStatus.Channel> channels) {
        relayed = channels;
    }

    static void letTheNodePublish() {
        problem = Optional.empty();
    }

    @AfterEach
    void resetNode() {
        stall();
        receive();
        haveOnlyTheInbox();
        relay(Map.of());
        problem = Optional.of(Tables.MARKUP);
    }

    @SuppressWarnings("UnnecessaryAssignment") // Tomcat injects nothing.
    static Context deploy(Tomcat tomcat, String path, ConsoleServlet servlet) {
        servlet.backend = new Backend(
                TABLES.database.as("operator"),
                TABLES.database.inspectAs("operator"),
                new SlowRelay(),
                List.of(new FailingConsumer()),
                false);
        servlet.dashboards = new DashboardCache(NANOS::get);
        Context context = tomcat.addContext(path, null);
        Tomcat.addServlet(context, "console", servlet);
        context.addServletMapping("/ops/*", "console");
        return context;
    }

    private static void secure(Context context) {
        context.setLoginConfig(new LoginConfig("BASIC", "test", null, null));
        context.getPipeline().addValve(new BasicAuthenticator());
    }

    /** Consumes a form's body first, as an application's filter may. */
    private static final class AfterParameterFilter extends ConsoleServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
            request.getParameter("locale");
            super.service(request, response);
        }
    }

    private static final class SlowRelay implements RelayStatus {
        @Override
        public Map<String, Channel> channels() {
            var sample = new Sample(Instant.EPOCH, 0.2, Duration.ofMillis(7));
            return relayed.isEmpty()
                    ? Map.of(Tables.MARKUP, new Channel(problem, List.of(sample), /* local= */ false))
                    : relayed;
        }

        @Override
        public List<IncomingStatus> incoming() {
            return incoming;
        }

        @Override
        public List<StalledConsumer> stalledConsumers() {
            return stalled;
        }

        @Override
        public List<SlowCall> slowCalls() {
            if (!relayed.isEmpty() && !relayed.containsKey(Tables.MARKUP)) {
                return List.of();
            }
            return List.of(
                    new SlowCall(Tables.MARKUP, Tables.MARKUP, "Mailer.send", Tables.MARKUP, Duration.ofSeconds(75)));
        }
    }

    private static final class FailingConsumer implements InboxCounts, InboxOnlyConsumer.Source {
        @Override
        public List<InboxOnlyConsumer> inboxOnlyConsumers() {
            return inboxOnly;
        }

        @Override
        public Set<String> consumers() {
            return Set.of(Tables.MARKUP);
        }

        @Override
        public long count(String consumer, Kind kind) {
            return kind == Kind.FAILED ? 3 : 0;
        }

        @Override
        public boolean isFailing(String consumer) {
            return true;
        }
    }
}
