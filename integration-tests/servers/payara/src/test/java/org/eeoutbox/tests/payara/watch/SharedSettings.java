package org.eeoutbox.tests.payara.watch;

import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stands for the server's settings, where a key of another Kafka connector may be another application's. */
@NullMarked
public class SharedSettings implements ConfigSource {

    static final String KEY = "mp.messaging.connector.outbox-kafka.security.protocol";

    @Override
    public Set<String> getPropertyNames() {
        return Set.of(KEY);
    }

    @Override
    public @Nullable String getValue(String name) {
        return KEY.equals(name) ? "SSL" : null;
    }

    @Override
    public String getName() {
        return "shared";
    }
}
