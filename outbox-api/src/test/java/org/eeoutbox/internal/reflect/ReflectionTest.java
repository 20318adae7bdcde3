package org.eeoutbox.internal.reflect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ReflectionTest {

    /** Stands for a class of a server or of an application. */
    public static class Session {
        private String name = "session";

        public String find(Object entity) {
            return "by entity " + entity;
        }

        public String find(Class<?> type) {
            return "by class " + type.getSimpleName();
        }

        public String find(int number) {
            return "by number " + number;
        }

        public void fail() {
            throw new IllegalStateException(hidden());
        }

        private String hidden() {
            return name;
        }
    }

    @Test
    void callsTheOverloadThatFitsBest() throws ReflectiveOperationException {
        Session session = new Session() {};

        assertThat(Reflection.call(session, "find", String.class)).isEqualTo("by class String");
        assertThat(Reflection.call(session, "find", 7)).isEqualTo("by number 7");
        assertThat(Reflection.call(session, "find", "order")).isEqualTo("by entity order");
    }

    @Test
    void reachesPrivateMembersOfASuperclassButDoesNotCountThemAsPublic() throws ReflectiveOperationException {
        Session session = new Session() {};

        assertThat(Reflection.call(session, "hidden")).isEqualTo("session");
        assertThat(Reflection.read(session, "name")).isEqualTo("session");
        assertThat(Reflection.publicMethod(session.getClass(), "hidden")).isEmpty();
    }

    @Test
    void callsAnInaccessibleClassThroughItsInterface() throws ReflectiveOperationException {
        assertThat(Reflection.call(List.of("a"), "size")).isEqualTo(1);
    }

    @Test
    void onlyTryCallHidesAMissingOrFailingMethod() {
        Session session = new Session();

        assertThatThrownBy(() -> Reflection.call(session, "absent")).isInstanceOf(NoSuchMethodException.class);
        assertThatThrownBy(() -> Reflection.call(session, "fail")).isInstanceOf(InvocationTargetException.class);
        assertThat(Reflection.tryCall(session, "absent")).isNull();
        assertThat(Reflection.tryCall(session, "fail")).isNull();
        assertThat(Reflection.tryCall(null, "fail")).isNull();
    }

    @Test
    void aLongLivedOutboxDoesNotKeepAnApplication() throws ReflectiveOperationException {
        assertCollected(useWithOwnCopyOf(Session.class));
    }

    @Test
    void aServersClassDoesNotKeepTheOutbox() throws ReflectiveOperationException {
        assertCollected(useWithOwnCopyOf(Reflection.class));
    }

    /** Fills every cache, with one of the two classes defined by a new class loader. */
    private static WeakReference<ClassLoader> useWithOwnCopyOf(Class<?> copied) throws ReflectiveOperationException {
        ClassLoader loader = new CopyingLoader(copied.getName());
        Class<?> reflection = loader.loadClass(Reflection.class.getName());
        Object session =
                loader.loadClass(Session.class.getName()).getConstructor().newInstance();

        reflection
                .getMethod("call", Object.class, String.class, Object[].class)
                .invoke(null, session, "find", new Object[] {1});
        reflection.getMethod("read", Object.class, String.class).invoke(null, session, "name");
        reflection.getMethod("is", Class.class, String.class).invoke(null, session.getClass(), "other");
        reflection.getMethod("load", String.class, Object.class).invoke(null, Session.class.getName(), session);

        assertThat(loader.loadClass(copied.getName()).getClassLoader()).isSameAs(loader);
        return new WeakReference<>(loader);
    }

    private static void assertCollected(WeakReference<ClassLoader> loader) {
        for (int i = 0; i < 20 && !loader.refersTo(null); i++) {
            System.gc();
        }
        assertThat(loader.refersTo(null)).as("collected").isTrue();
    }

    /** Defines one class and its nested classes again. */
    private static final class CopyingLoader extends ClassLoader {
        private final String copied;

        CopyingLoader(String copied) {
            super(ReflectionTest.class.getClassLoader());
            this.copied = copied;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.equals(copied) && !name.startsWith(copied + '$')) {
                return super.loadClass(name, resolve);
            }
            Class<?> defined = findLoadedClass(name);
            if (defined != null) {
                return defined;
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
