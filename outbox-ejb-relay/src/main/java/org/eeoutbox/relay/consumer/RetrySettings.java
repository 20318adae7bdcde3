package org.eeoutbox.relay.consumer;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.Spelling;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.relay.consumer.RetryPolicy.Rule;
import org.eeoutbox.relay.engine.RelayConfig;

/**
 * Reads and validates the retry settings. A consumer's settings fall back to its channel's, and those to the
 * application's.
 */
public final class RetrySettings {

    /**
     * The settings that can be given for a single consumer, with {@code <channel>@<consumer>} in place of the channel.
     */
    private static final List<Setting> OF_ONE_CONSUMER = List.of(
            Setting.CONSUMER_ATTEMPTS_MAX,
            Setting.CONSUMER_MIN_DELAY,
            Setting.CONSUMER_MAX_DELAY,
            Setting.CONSUMER_PERMANENT_FAILURES,
            Setting.CONSUMER_RETRY_AFTER,
            Setting.CONSUMER_PARK_SLOWER_THAN,
            Setting.CONSUMER_CIRCUIT_BREAKER);

    private static final Duration SHORTEST = Duration.ofMillis(1);

    private final ConfigKeys keys;
    private final ConfigReader reader;
    private final ConsumerFacts facts;

    RetrySettings(Config config, ConsumerFacts facts) {
        this.keys = new ConfigKeys(config);
        this.reader = new ConfigReader(config);
        this.facts = facts;
    }

    /** Reads {@code outbox.attempts.*}. */
    public static RelayConfig.Retry ofApplication(ConfigReader reader) {
        Duration minDelay = reader.get(Setting.ATTEMPTS_MIN_DELAY).duration();
        return new RelayConfig.Retry(
                reader.get(Setting.ATTEMPTS_MAX).number(),
                minDelay,
                reader.get(Setting.ATTEMPTS_MAX_DELAY).durationFrom(minDelay));
    }

    /** Returns the attempts and delays of a consumer for which no {@code outbox.consumer.*} key is set. */
    private RelayConfig.Retry defaultAttempts(boolean retriesInDatabase) {
        RelayConfig.Retry application = ofApplication(reader);
        if (!retriesInDatabase || reader.get(Setting.ATTEMPTS_MAX).isSet()) {
            return application;
        }
        int attempts =
                reader.get(Setting.CONSUMER_ATTEMPTS_MAX, Setting.ALL_CHANNELS).number();
        return new RelayConfig.Retry(attempts, application.minDelay(), application.maxDelay());
    }

    private RelayConfig.Retry attempts(String scope, RelayConfig.Retry fallback) {
        Duration minDelay = reader.get(Setting.CONSUMER_MIN_DELAY, scope).duration(fallback.minDelay());
        return new RelayConfig.Retry(
                reader.get(Setting.CONSUMER_ATTEMPTS_MAX, scope).number(fallback.maxAttempts()),
                minDelay,
                reader.get(Setting.CONSUMER_MAX_DELAY, scope).durationFrom(minDelay, fallback.maxDelay()));
    }

    /** Returns {@code <channel>@<consumer>}, which replaces the channel in the keys of a single consumer. */
    static String scope(String channel, String consumer) {
        return channel + Parking.SEPARATOR + consumer;
    }

    /**
     * Lists the channels and consumers that are valid as {@code <channel>} in an {@code outbox.consumer.<channel>}
     * setting.
     */
    public static List<String> scopes(Setting setting, List<ConsumerPlan> plans) {
        List<String> scopes = new ArrayList<>();
        for (ConsumerPlan plan : plans) {
            scopes.add(plan.channel());
            if (OF_ONE_CONSUMER.contains(setting)) {
                for (ConsumerMethod method : plan.methods().keySet()) {
                    scopes.add(scope(plan.channel(), method.consumerName()));
                }
            }
        }
        return scopes;
    }

    /**
     * Reads the policies of a channel's consumers.
     *
     * @param retriesInDatabase false if a failed message stays unacked in a broker. It then blocks its channel, and a redelivery resets
     *     its count, so it does not get the default 400 attempts, which take about a day
     */
    RetryPolicies read(String channel, boolean retriesInDatabase) {
        List<ConsumerMethod> methods = facts.methodsOf(channel);
        Set<String> names =
                methods.stream().map(ConsumerMethod::consumerName).collect(Collectors.toCollection(TreeSet::new));
        requireKnownConsumers(channel, names);
        // In an EAR, a module may see classes that the outbox's own class loader does not.
        List<ClassLoader> loaders = Stream.concat(
                        methods.stream().map(each -> each.beanClass().getClassLoader()),
                        Stream.of(ApplicationLoader.of(RetrySettings.class)))
                .toList();
        RetryPolicy general = policy(Setting.ALL_CHANNELS, RetryPolicy.of(defaultAttempts(retriesInDatabase)), loaders);
        RetryPolicy shared = policy(channel, general, loaders);
        Map<String, RetryPolicy> consumers = new TreeMap<>();
        for (String name : names) {
            consumers.put(name, policy(scope(channel, name), shared, loaders));
        }
        return new RetryPolicies(shared, Map.copyOf(consumers));
    }

    /** Reads one scope's retry policy on top of a fallback. The exception lists of different scopes add up. */
    private RetryPolicy policy(String scope, RetryPolicy fallback, List<ClassLoader> loaders) {
        String permanent = Setting.CONSUMER_PERMANENT_FAILURES.key(scope);
        String retryAfter = Setting.CONSUMER_RETRY_AFTER.key(scope);
        List<Rule> rules = new ArrayList<>();
        for (String name : entries(Setting.CONSUMER_PERMANENT_FAILURES, scope)) {
            rules.add(new Rule(exception(permanent, name, loaders), Optional.empty()));
        }
        for (String entry : entries(Setting.CONSUMER_RETRY_AFTER, scope)) {
            rules.add(waitRule(retryAfter, entry, loaders));
        }
        Set<Class<?>> seen = new HashSet<>();
        for (Rule rule : rules) {
            if (!seen.add(rule.type())) {
                throw new OutboxConfigurationException("'" + permanent + "' and '" + retryAfter + "' name "
                        + rule.type().getName() + " twice between them. Remove one of the entries.");
            }
        }
        rules.addAll(fallback.rules());
        boolean ownDelays = reader.get(Setting.CONSUMER_MIN_DELAY, scope).isSet()
                || reader.get(Setting.CONSUMER_MAX_DELAY, scope).isSet();
        return new RetryPolicy(
                attempts(scope, fallback.attempts()),
                ownDelays || fallback.ownDelays(),
                List.copyOf(rules),
                IsolationSettings.read(reader, scope, fallback.isolation()));
    }

    private List<String> entries(Setting setting, String scope) {
        return reader.text(setting.key(scope)).stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private Rule waitRule(String key, String entry, List<ClassLoader> loaders) {
        int colon = entry.indexOf(':');
        Duration delay = Optional.of(entry.substring(colon + 1).strip())
                .filter(text -> colon > 0)
                .flatMap(RetrySettings::duration)
                .filter(time -> time.compareTo(SHORTEST) >= 0 && time.compareTo(RetryPolicy.LONGEST_WAIT) <= 0)
                .orElseThrow(() -> invalid(
                        key,
                        "a list of exception classes, each with a colon and a duration from 1ms to 1d, such as"
                                + " java.net.ConnectException:30s"));
        return new Rule(exception(key, entry.substring(0, colon).strip(), loaders), Optional.of(delay));
    }

    private static Optional<Duration> duration(String text) {
        try {
            return Optional.of(Quantities.duration(text));
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private Class<?> exception(String key, String name, List<ClassLoader> loaders) {
        Class<?> type = loaders.stream()
                .flatMap(loader -> Types.find(name, loader).stream())
                .findFirst()
                .orElseThrow(() -> invalid(
                        key,
                        "a list of exception classes, but the application has no class '" + name
                                + "'. Write the name with its package, and a '$' before that of a nested class"));
        if (!Throwable.class.isAssignableFrom(type)) {
            throw invalid(key, "a list of exception classes, but " + name + " does not extend Throwable");
        }
        return type;
    }

    private OutboxConfigurationException invalid(String key, String rule) {
        return ConfigReader.invalid(key, reader.text(key).orElseThrow(), rule);
    }

    /**
     * Throws if a key names a consumer that the channel does not have. An environment variable only gets a warning,
     * since it does not show where the channel's name ends.
     */
    private void requireKnownConsumers(String channel, Collection<String> names) {
        for (Setting setting : OF_ONE_CONSUMER) {
            for (ConfigKey key : keys.unread(setting, facts.channels())) {
                String scope = setting.nameIn(key.text()).orElse("");
                String name = scope.substring(Math.min(scope.length(), channel.length() + 1));
                // Two mistakes are caught: a known consumer after '.' instead of '@', and an unknown consumer after
                // '@'.
                if (scope.equals(names.contains(name) ? channel + '.' + name : scope(channel, name))) {
                    throw new OutboxConfigurationException("'" + key.text() + "' names no consumer of the channel '"
                            + channel
                            + "', which has " + names + ". A consumer's name is the value of its @Idempotent, or else"
                            + " the simple name of its class. Did you mean '"
                            + setting.key(scope(channel, Spelling.nearest(name, names))) + "'?");
                }
            }
        }
    }
}
