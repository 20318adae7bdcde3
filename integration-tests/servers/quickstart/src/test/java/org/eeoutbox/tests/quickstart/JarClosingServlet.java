package org.eeoutbox.tests.quickstart;

import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Loads a library's class in the last step of the web module's start, and makes it lose the race against the closing of
 * the jars: one of them is closed for every read that does not hold Payara's lock.
 */
@WebServlet(urlPatterns = "/closing", loadOnStartup = 1)
public class JarClosingServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    private String outcome = "";

    @Override
    public void init() throws ServletException {
        ClassLoader loader = getClass().getClassLoader();
        try {
            Field lock = loader.getClass().getDeclaredField("jarFilesLock");
            lock.setAccessible(true);
            JarFile[] jars =
                    (JarFile[]) loader.getClass().getMethod("getJarFiles").invoke(loader);
            JarFile first = jars[0];
            try (JarFile closing = new ClosingJar(first.getName(), lock.get(loader))) {
                jars[0] = closing;
                try {
                    outcome = loader.loadClass("org.opentest4j.ValueWrapper").getSimpleName();
                } catch (IllegalStateException e) {
                    outcome = e.toString();
                } finally {
                    synchronized (lock.get(loader)) {
                        jars[0] = first;
                    }
                }
            }
        } catch (ReflectiveOperationException | IOException e) {
            throw new ServletException(e);
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(outcome);
    }

    private static final class ClosingJar extends JarFile {
        private final Object lock;

        ClosingJar(String name, Object lock) throws IOException {
            super(name);
            this.lock = lock;
        }

        @Override
        public JarEntry getJarEntry(String name) {
            if (!Thread.holdsLock(lock)) {
                throw new IllegalStateException("zip file closed");
            }
            return super.getJarEntry(name);
        }
    }
}
