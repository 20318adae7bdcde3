package org.eeoutbox.testing.junit;

import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.eeoutbox.testing.internal.ServerLogin;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;

/** Keeps a {@link TestDatabase} from its first test to the end of the run. JUnit's versions close it by either interface. */
@SuppressWarnings("try") // Only JUnit closes it.
record StartedDatabase(TestDatabase server) implements ExtensionContext.Store.CloseableResource, AutoCloseable {

    static ServerLogin loginOf(Class<? extends TestDatabase> type, ExtensionContext context) {
        TestDatabase server = context.getRoot()
                .getStore(ExtensionContext.Namespace.create(TestDatabase.class))
                .getOrComputeIfAbsent(type, StartedDatabase::start, StartedDatabase.class)
                .server();
        return new ServerLogin(server.jdbcUrl(), server.user(), server.password(), type.getName());
    }

    private static StartedDatabase start(Class<? extends TestDatabase> type) {
        if (Modifier.isAbstract(type.getModifiers())
                || Stream.of(type.getDeclaredConstructors()).noneMatch(each -> each.getParameterCount() == 0)) {
            throw new ExtensionConfigurationException("@OutboxTest cannot create its database, " + type.getName()
                    + ". Make it a top-level or static class with a constructor without parameters.");
        }
        return new StartedDatabase(ReflectionSupport.newInstance(type));
    }

    @Override
    public void close() throws Exception {
        if (server instanceof AutoCloseable closeable) {
            closeable.close();
        }
    }
}
