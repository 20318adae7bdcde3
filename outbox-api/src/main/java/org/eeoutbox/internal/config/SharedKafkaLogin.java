package org.eeoutbox.internal.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;

/**
 * The login and TLS under {@code kafka.*}, for the channels of outbox-kafka that connect to {@code kafka.bootstrap.servers}. A channel
 * takes all of these keys or none, so that a password never goes to another cluster.
 */
@NullMarked
public final class SharedKafkaLogin {

    private static final String PREFIX = "kafka.";
    private static final String CONNECTOR = "outbox-kafka";
    private static final String SERVERS = "bootstrap.servers";
    private static final String PROTOCOL = "security.protocol";
    private static final String TLS_NAME = "tls-configuration-name";
    private static final String TLS_REGISTRY = "io.quarkus.kafka.client.tls.QuarkusKafkaSslEngineFactory";
    private static final Pattern SECURITY =
            Pattern.compile("(security|sasl|ssl)\\..+|config\\.providers.*|tls.configuration.name");
    private static final Pattern SERVERS_OF_CLIENT =
            Pattern.compile("(mp\\.messaging\\..+|quarkus\\.kafka.streams)\\.bootstrap.servers");

    private SharedKafkaLogin() {}

    /**
     * Finds out whether an outgoing channel takes the shared login.
     *
     * @param config the application's configuration
     * @param channel the channel's name
     * @return true if it does
     */
    public static boolean appliesToOutgoing(Config config, String channel) {
        return appliesTo(new ChannelProperties(config, MessagingKeys.channel(channel), Map.of()));
    }

    /**
     * Finds out whether an incoming channel takes the shared login, or inherits it as a loopback channel.
     *
     * @param config the application's configuration
     * @param channel the channel's name
     * @return true if it does
     */
    public static boolean appliesToIncoming(Config config, String channel) {
        ChannelProperties incoming = new ChannelProperties(config, MessagingKeys.incoming(channel), Map.of());
        if (!channel.endsWith(ChannelProperties.LOOPBACK)) {
            return appliesTo(incoming);
        }
        String outgoing = channel.substring(0, channel.length() - ChannelProperties.LOOPBACK.length());
        return appliesToOutgoing(config, outgoing) && !hasOwnConnection(incoming, new ConfigReader(config));
    }

    /**
     * Recognises the keys of the shared login.
     *
     * @param key any key or variable
     * @return whether a channel that takes the login reads it
     */
    public static boolean isLoginKey(ConfigKey key) {
        return key.after(PREFIX)
                .map(ConfigKey::meant)
                .filter(SECURITY.asMatchPredicate())
                .isPresent();
    }

    static Optional<String> value(ChannelProperties channel, String attribute) {
        return SECURITY.matcher(attribute).matches()
                ? Optional.ofNullable(of(channel).get(attribute))
                : Optional.empty();
    }

    /** The attributes that a channel takes, by their bare names. */
    static Map<String, String> of(ChannelProperties channel) {
        if (!appliesTo(channel)) {
            return Map.of();
        }
        Map<String, String> login = securityKeys(channel.config(), PREFIX);
        if (KafkaHostVerification.isDisabledBy(channel.config(), PREFIX + KafkaHostVerification.ATTRIBUTE)) {
            login.put(KafkaHostVerification.ATTRIBUTE, "");
        }
        if (login.containsKey(TLS_NAME)) {
            login.putIfAbsent("ssl.engine.factory.class", TLS_REGISTRY);
        }
        return login;
    }

    private static boolean appliesTo(ChannelProperties channel) {
        ConfigReader reader = new ConfigReader(channel.config());
        return reader.get(Setting.KAFKA_SHARED_LOGIN).flag()
                && reader.text(PREFIX + SERVERS).isPresent()
                && reader.text(PREFIX + PROTOCOL).isPresent()
                && channel.value(ChannelProperties.CONNECTOR)
                        .filter(CONNECTOR::equals)
                        .isPresent()
                && !hasOwnConnection(channel, reader)
                && !mayBeOfAnotherCluster(channel.config(), reader);
    }

    /** A loopback channel inherits whatever its outgoing channel has or takes. */
    private static boolean hasOwnConnection(ChannelProperties channel, ConfigReader reader) {
        return channel.inherited().entrySet().stream()
                        .filter(attribute -> !attribute.getValue().isEmpty())
                        .map(Map.Entry::getKey)
                        .anyMatch(name ->
                                name.equals(SERVERS) || SECURITY.matcher(name).matches())
                || channel.prefixes()
                        .anyMatch(prefix -> reader.text(prefix + SERVERS).isPresent()
                                || !securityKeys(channel.config(), prefix).isEmpty());
    }

    /** Quarkus's own clients take the login wherever they connect, so {@code kafka.bootstrap.servers} itself may have none. */
    private static boolean mayBeOfAnotherCluster(Config config, ConfigReader reader) {
        for (String key : new ConfigKeys(config).names()) {
            Matcher servers = SERVERS_OF_CLIENT.matcher(key);
            if (servers.matches()
                    && !isStreamsDefault(key, reader)
                    && reader.text(key).isPresent()
                    && !reader.text(key).equals(reader.text(PREFIX + SERVERS))) {
                String client = servers.group(1) + ".";
                String connector =
                        reader.text(client + ChannelProperties.CONNECTOR).orElse("");
                if (!connector.equals(CONNECTOR)
                        && reader.text(client + PROTOCOL).isEmpty()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Quarkus lists this default, and replaces it with {@code kafka.bootstrap.servers} even if the application has written it. */
    private static boolean isStreamsDefault(String key, ConfigReader reader) {
        return key.startsWith("quarkus.") && reader.text(key).orElse("").equalsIgnoreCase("localhost:9092");
    }

    private static Map<String, String> securityKeys(Config config, String prefix) {
        Map<String, String> found = new HashMap<>();
        for (String key : new ConfigKeys(config).names()) {
            ConfigKey.of(key)
                    .after(prefix)
                    .map(ConfigKey::meant)
                    .filter(SECURITY.asMatchPredicate())
                    .map(name -> name.startsWith("tls") ? TLS_NAME : name)
                    .ifPresent(name -> config.getOptionalValue(prefix + name, String.class)
                            .ifPresent(value -> found.put(name, value)));
        }
        return found;
    }
}
