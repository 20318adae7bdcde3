package org.eeoutbox.jpa.capture;

import java.net.URL;
import java.net.URLClassLoader;
import javax.sql.DataSource;
import org.eeoutbox.spi.OutboxStore;

/** Loads the second release's store from store.jar: its JdbcOutboxStore and dialects, with the classes that they use. */
public final class SecondRelease extends URLClassLoader {

    private static final String STORE = "org.eeoutbox.jpa.store.";

    public SecondRelease() {
        super(
                new URL[] {SecondRelease.class.getResource("/released/b8c7fb19/store.jar")},
                SecondRelease.class.getClassLoader());
    }

    public OutboxStore store(DataSource source, int shards) throws ReflectiveOperationException {
        Class<?> mode = loadClass(STORE + "Schema$Mode");
        Class<?> names = loadClass(STORE + "TableNames");
        Object schema = loadClass(STORE + "Schema")
                .getConstructor(DataSource.class, mode, names)
                .newInstance(
                        source,
                        mode.getField("VALIDATE").get(null),
                        names.getField("DEFAULT").get(null));
        return (OutboxStore) loadClass(STORE + "JdbcOutboxStore")
                .getConstructor(DataSource.class, schema.getClass(), int.class, boolean.class)
                .newInstance(source, schema, shards, true);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.eeoutbox.jpa.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }
}
