package org.eeoutbox.relay.channel;

import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.jspecify.annotations.NullMarked;

/** Names the application in a way that its releases have in common, so that the status can tell them from other applications. */
@NullMarked
final class ApplicationIdentity {

    /** Begins at the first later part of a name that has a digit, as in {@code shop-1.2-SNAPSHOT} or {@code shop##a1b2c3}. */
    private static final Pattern VERSION = Pattern.compile("[-_.:#]+\\p{Alpha}*\\d.*");

    private ApplicationIdentity() {}

    /** Returns {@code outbox.source} if it is set, or Quarkus's name for the application. */
    static Optional<String> configured(ConfigReader config) {
        return config.text(Setting.SOURCE.key()).or(() -> config.text("quarkus.application.name"));
    }

    /** Returns that, or else the deployment's name. Needs a thread of the application. */
    static String of(ConfigReader config) {
        return configured(config).orElseGet(() -> withoutVersion(deploymentName()));
    }

    static String withoutVersion(String name) {
        return VERSION.matcher(name).replaceFirst("");
    }

    private static String deploymentName() {
        try {
            return String.valueOf(InitialContext.<Object>doLookup("java:app/AppName"));
        } catch (NamingException outsideAServer) {
            return "application";
        }
    }
}
