package org.eeoutbox.jpa.operations;

import java.net.URL;
import java.net.URLClassLoader;
import javax.sql.DataSource;
import org.eeoutbox.spi.OutboxStore;

/** Loads the store of the first release from store.jar: that outbox-jpa's store package and PostgreSQL scripts. */
final class ReleasedStore extends URLClassLoader {

    private static final String STORE = "org.eeoutbox.jpa.store.";

    ReleasedStore() {
        super(
                new URL[] {ReleasedStore.class.getResource("/released/b4be424/store.jar")},
                ReleasedStore.class.getClassLoader());
    }

    OutboxStore on(DataSource source) throws ReflectiveOperationException {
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
                .newInstance(source, schema, 8, true);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.eeoutbox.jpa.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    public URL getResource(String name) {
        return findResource(name);
    }
}
