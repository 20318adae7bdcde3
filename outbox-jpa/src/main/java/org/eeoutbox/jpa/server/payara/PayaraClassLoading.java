package org.eeoutbox.jpa.server.payara;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;

import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.Set;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Lets the relay and the consumers load classes while Payara closes the WAR's jars, as it does at the end of each start.
 * Does nothing on other servers. A container service; not for use by applications.
 *
 * <p>Payara reads classes from jars under a lock, and opens closed jars again. But first it looks in {@code
 * WEB-INF/classes} through the web module's static resources, which search each jar's {@code META-INF/resources} without
 * that lock and fail with "zip file closed" (Payara's issue 693). A retry is no fix: a class whose initializer has failed
 * stays unusable. So the class loader gets a view of the WAR's folder alone, while the web module keeps its own.
 */
public final class PayaraClassLoading implements ServletContainerInitializer {

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    private static final String LOADER = "org.glassfish.web.loader.WebappClassLoader";
    private static final String RESOURCES = "org.apache.naming.resources.";

    /** For the container. */
    public PayaraClassLoading() {}

    /** CDI's startup events come too early: the web module sets the class loader's resources after them. */
    @Override
    public void onStartup(@Nullable Set<Class<?>> types, ServletContext context) {
        ClassLoader loader = PayaraClassLoading.class.getClassLoader();
        if (!is(loader, LOADER)) {
            return;
        }
        try {
            Field field = Reflection.field(loader, "resources");
            Object cache = field.get(loader);
            if (is(cache, RESOURCES + "ProxyDirContext")) {
                Object folder = withoutJars(get(cache, "getDirContext"));
                // Other threads already read the field, which is not volatile.
                VarHandle.releaseFence();
                field.set(loader, folder);
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The class loader differs from Payara's, and stays as it is.", e);
        }
    }

    private static Object withoutJars(Object resources) throws ReflectiveOperationException {
        Object folder = Reflection.load(RESOURCES + "FileDirContext", resources)
                .getConstructor()
                .newInstance();
        call(folder, "setDocBase", call(resources, "getDocBase"));
        call(folder, "setAllowLinking", get(resources, "getAllowLinking"));
        call(folder, "setCaseSensitive", get(resources, "isCaseSensitive"));
        return folder;
    }

    private static boolean is(Object object, String className) {
        return object.getClass().getName().equals(className);
    }
}
