package org.eeoutbox.internal.config;

import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Log;

/** Checks that the server has MicroProfile Config. Names none of its types, and so loads without it. */
public final class ConfigApi {

    private static final String MISSING =
            "The outbox needs MicroProfile Config, which the server does not provide to this"
                    + " application. On Open Liberty, add <feature>mpConfig-3.1</feature> to server.xml. On a server that has"
                    + " none, add the dependency io.smallrye.config:smallrye-config-core:3.15.1 to the application.";

    private ConfigApi() {}

    /** For the constructors of extensions. It also logs, since Open Liberty reports their failure without its cause. */
    public static void require() {
        try {
            Class.forName("org.eclipse.microprofile.config.Config", false, ConfigApi.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            Log.named("org.eeoutbox.capture").log(System.Logger.Level.ERROR, "OUTBOX-175 " + MISSING);
            throw new OutboxConfigurationException(MISSING);
        }
    }
}
