package org.eeoutbox.internal.config;

import java.util.ServiceConfigurationError;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.LibertyDeployment;
import org.eeoutbox.internal.log.Log;

/** Checks that the server has MicroProfile Config. Its signatures name none of those types, so it loads without them. */
public final class ConfigApi {

    private static final String NEEDED =
            "The outbox needs MicroProfile Config, which the server does not provide to this application. ";
    private static final String FIX =
            "On Open Liberty, add <feature>mpConfig-3.1</feature> to server.xml. On a server that has"
                    + " none, add the dependency io.smallrye.config:smallrye-config-core:4.3.1 to the application.";

    private static final String ONLY_THE_API =
            " The application sees the API, but no implementation. If the server has one, give"
                    + " microprofile-config-api the scope 'provided', so that the application does not bundle it.";

    private ConfigApi() {}

    /** For the constructors of extensions. It also logs, since Open Liberty reports their failure without its cause. */
    public static void require() {
        try {
            Class.forName("org.eclipse.microprofile.config.Config", false, ConfigApi.class.getClassLoader());
            ConfigProviderResolver.instance();
        } catch (ClassNotFoundException e) {
            throw logged(NEEDED + LibertyDeployment.featureAdvice().orElse(FIX));
        } catch (IllegalStateException | ServiceConfigurationError e) {
            // No cause: servers report the root cause of a failed deployment, and this one does not name the fix.
            throw logged(NEEDED + FIX + ONLY_THE_API + " (" + e.getMessage() + ")");
        }
    }

    private static OutboxConfigurationException logged(String message) {
        Log.named("org.eeoutbox.capture").log(System.Logger.Level.ERROR, "OUTBOX-175 " + message);
        return new OutboxConfigurationException(message);
    }
}
