package org.eeoutbox.jpa.operations;

import java.net.URL;
import java.net.URLClassLoader;
import javax.sql.DataSource;
import org.eeoutbox.spi.OutboxStore;

/** Loads a release's store from its store.jar: its JdbcOutboxStore, with the classes and scripts that it uses. */
public final class ReleasedStore extends URLClassLoader {

    private static final String STORE = "org.eeoutbox.jpa.store.";

    public ReleasedStore(String commit) {
        this(ReleasedStore.class.getResource("/released/" + commit + "/store.jar"));
    }

    private ReleasedStore(URL jar) {
        super(new URL[] {jar}, ReleasedStore.class.getClassLoader());
    }

    public OutboxStore on(DataSource source, int shards) throws ReflectiveOperationException {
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

    @Override
    public URL getResource(String name) {
        // A jar without scripts of its own uses today's, which are the same.
        URL own = findResource(name);
        return own != null ? own : super.getResource(name);
    }
}
