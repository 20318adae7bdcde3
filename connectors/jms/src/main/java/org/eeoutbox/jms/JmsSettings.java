package org.eeoutbox.jms;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.naming.Context;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.internal.support.AttributeReader;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;

/** One channel's validated attributes. Immutable; not a record, whose {@code toString} would print the password. */
final class JmsSettings extends AttributeReader {

    static final String SUBSCRIPTION = "subscription";
    static final String MAX_UNACKED = "max-unacked";

    static final List<String> KNOWN = List.of(
            "destination",
            "destination-template",
            "destination-type",
            "subscription",
            "connection-factory",
            "username",
            "password",
            "initial-context-factory",
            "provider-url",
            "message-type",
            "duplicate-detection",
            "delivery-mode",
            "ttl",
            "send-timeout",
            "transaction-timeout",
            "max-unacked",
            "hold-successors");

    private static final Pattern URL_SECRET = Pattern.compile("(?i)(?:password=|://[^/:@]*:(?=[^/@]*@))([^&;@)]+)");

    final String channel;
    final Map<String, String> naming;
    final String factory;
    final Optional<String> username;
    final String password;
    final String destinationAttribute;
    final String destination;
    final String subscription;
    final boolean topic;
    final boolean text;
    final boolean duplicateDetection;
    final Duration sendTimeout;
    final Duration transactionTimeout;
    final int maxUnacked;
    final boolean holdsSuccessors;

    private final UnaryOperator<String> describe;

    JmsSettings(String channel, Function<String, Optional<String>> values, UnaryOperator<String> describe) {
        super(values);
        this.channel = channel;
        this.describe = describe;
        naming = naming();
        factory = text("connection-factory")
                .orElse(naming.isEmpty() ? "java:comp/DefaultJMSConnectionFactory" : "ConnectionFactory");
        username = text("username");
        password = secret("password").orElse("");
        if (username.isEmpty() && !password.isEmpty()) {
            throw invalid("username", "set together with 'password'");
        }
        destinationAttribute =
                text(DestinationTemplate.ATTRIBUTE).isPresent() ? DestinationTemplate.ATTRIBUTE : "destination";
        destination = text(destinationAttribute).orElse(channel);
        subscription = text(SUBSCRIPTION).orElse(channel);
        topic = choice("destination-type", "queue", "topic").equals("topic");
        text = choice("message-type", "bytes", "text").equals("text");
        duplicateDetection = flag("duplicate-detection", true);
        sendTimeout = duration("send-timeout", Duration.ofSeconds(30), "1s", "1h");
        // Long, since a consumer may be retried while its message's transaction is open.
        transactionTimeout = duration("transaction-timeout", Duration.ofHours(1), "5s", "24h");
        maxUnacked = number(MAX_UNACKED, 1, 10_000);
        holdsSuccessors = flag(AggregateGate.ATTRIBUTE, false);
    }

    static JmsSettings of(ChannelAttributes channel) {
        return new JmsSettings(channel.channel(), channel::value, channel::describe);
    }

    static JmsSettings of(Config config) {
        warnOfUnknown(config, KNOWN);
        String channel = config.getValue("channel-name", String.class);
        return new JmsSettings(
                channel,
                attribute -> config.getOptionalValue(attribute, String.class),
                attribute -> "'" + attribute + "' of channel '" + channel + "'");
    }

    /**
     * Whether the application's own code may wait for more than so many messages before it acks one. A typed consumer never does,
     * and the binding gives its channel a value for {@code hold-successors}.
     */
    boolean mayAwaitMoreThan(int messages) {
        return maxUnacked > messages && text(AggregateGate.ATTRIBUTE).isEmpty();
    }

    /** Decided by the configured text, so that an event's values can never turn a name into a look-up. */
    boolean isJndiDestination() {
        return destination.startsWith("java:") || destination.startsWith("jms/");
    }

    /** Providers quote their URL in some errors. */
    String redact(String message) {
        List<String> secrets = new ArrayList<>(List.of(password));
        URL_SECRET
                .matcher(naming.getOrDefault(Context.PROVIDER_URL, ""))
                .results()
                .forEach(each -> secrets.add(each.group(1)));
        String redacted = message.replaceAll("(?i)(password=)[^&;]+", "$1***");
        for (String secret : secrets) {
            redacted = secret.isBlank() ? redacted : redacted.replace(secret, "***");
        }
        return redacted;
    }

    @Override
    public OutboxConfigurationException invalid(String attribute, String rule) {
        String given = text(attribute).map(value -> "'" + value + "'").orElse("not set");
        return new OutboxConfigurationException(
                describe.apply(attribute) + " is " + given + "; it must be " + rule + ".");
    }

    /** For an incoming channel whose factory has {@link SessionTransactions#NONE}. */
    OutboxConfigurationException withoutTransactions() {
        return new OutboxConfigurationException(describe.apply("connection-factory") + " is '" + factory
                + "', which has no transactions: it would ack each message before its consumer has run. Use a factory"
                + " with XA or local transactions (on WildFly: transaction=xa, or allow-local-transactions=true).");
    }

    private Map<String, String> naming() {
        Map<String, String> environment = new HashMap<>();
        text("initial-context-factory").ifPresent(name -> environment.put(Context.INITIAL_CONTEXT_FACTORY, name));
        if (environment.isEmpty() && text("provider-url").isPresent()) {
            throw invalid("initial-context-factory", "the provider's JNDI factory class when 'provider-url' is set");
        }
        text("provider-url").ifPresent(url -> environment.put(Context.PROVIDER_URL, url));
        return Map.copyOf(environment);
    }

    /** The first is the default. Also accepts type names such as {@code jakarta.jms.Topic} and {@code TextMessage}. */
    private String choice(String attribute, String... allowed) {
        String value = text(attribute)
                .orElse(allowed[0])
                .toLowerCase(Locale.ROOT)
                .replaceAll("^jakarta\\.jms\\.|message$", "");
        if (!List.of(allowed).contains(value)) {
            throw invalid(attribute, allowed[0] + " or " + allowed[1]);
        }
        return value;
    }
}
