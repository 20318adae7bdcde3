package org.eeoutbox.relay.kafka;

import java.security.Provider;
import java.security.Security;
import java.util.Map;
import java.util.UUID;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * Creates a Kafka client's SASL login from that client's own copy of kafka-clients. Kafka's providers are JVM-wide and
 * belong to the first class loader that registers them, which may even be undeployed. The one for OAUTHBEARER rejects
 * all others (KAFKA-14102).
 */
final class SaslProvider extends Provider {

    static final String KAFKA_HANDLER = "org.apache.kafka.common.security.auth.AuthenticateCallbackHandler";

    private static final long serialVersionUID = 1L;
    private static final String TYPE = "SaslClientFactory";
    private static final String SCRAM =
            "org.apache.kafka.common.security.scram.internals.ScramSaslClient$ScramSaslClientFactory";
    private static final String OAUTH =
            "org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient$OAuthBearerSaslClientFactory";
    private static final Map<String, String> FACTORIES =
            Map.of("OAUTHBEARER", OAUTH, "SCRAM-SHA-256", SCRAM, "SCRAM-SHA-512", SCRAM);

    /** Each deployment has its own, under a unique name. */
    SaslProvider() {
        super("EEOutbox-" + UUID.randomUUID(), "1", "Kafka's SASL clients, by class loader");
        FACTORIES.forEach((mechanism, className) -> {
            Factory factory = new Factory(mechanism, className);
            putService(new Service(this, TYPE, mechanism, Factory.class.getName(), null, null) {
                @Override
                public Object newInstance(@Nullable Object parameter) {
                    return factory;
                }
            });
        });
    }

    /** Goes just ahead of the first provider of these mechanisms. Kafka appends its own, if it has yet to. */
    void install() {
        Provider[] installed = Security.getProviders();
        int ahead = 0;
        while (ahead < installed.length && !competes(installed[ahead])) {
            ahead++;
        }
        Security.insertProviderAt(this, ahead + 1);
    }

    void uninstall() {
        Security.removeProvider(getName());
    }

    private static boolean competes(Provider other) {
        return FACTORIES.keySet().stream().anyMatch(mechanism -> other.getService(TYPE, mechanism) != null);
    }

    private record Factory(String mechanism, String className) implements SaslClientFactory {

        /** Returns null, which means "ask the next provider", for any client but Kafka's. */
        @Override
        public @Nullable SaslClient createSaslClient(
                String[] mechanisms,
                @Nullable String authorizationId,
                String protocol,
                String serverName,
                @Nullable Map<String, ?> properties,
                @Nullable CallbackHandler handler)
                throws SaslException {
            SaslClientFactory own = handler == null ? null : factoryOf(handler);
            return own == null
                    ? null
                    : own.createSaslClient(mechanisms, authorizationId, protocol, serverName, properties, handler);
        }

        private @Nullable SaslClientFactory factoryOf(CallbackHandler handler) {
            try {
                Class<?> kafkaHandler =
                        Class.forName(KAFKA_HANDLER, false, handler.getClass().getClassLoader());
                return kafkaHandler.isInstance(handler)
                        ? Class.forName(className, true, kafkaHandler.getClassLoader())
                                .asSubclass(SaslClientFactory.class)
                                .getConstructor()
                                .newInstance()
                        : null;
            } catch (ReflectiveOperationException notKafka) {
                return null;
            }
        }

        @Override
        public String[] getMechanismNames(@Nullable Map<String, ?> properties) {
            return new String[] {mechanism};
        }
    }
}
