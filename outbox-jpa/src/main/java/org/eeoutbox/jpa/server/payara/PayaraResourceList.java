package org.eeoutbox.jpa.server.payara;

import jakarta.transaction.Transaction;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the list of a component invocation's open connections. Payara adds each connection of a plain data source to
 * it just before it enlists that, which is the only chance to intervene. Confined to the invocation's thread.
 */
final class PayaraResourceList extends AbstractList<Object> {

    private final PayaraObject invocations;
    private final PayaraObject manager;
    private final PayaraObject invocation;
    private final PayaraDataSources sources;
    private final List<Object> handles;
    private final boolean temporary;
    private final Thread thread = Thread.currentThread();
    private final @Nullable Object instance;
    private final @Nullable Object previous;
    private volatile boolean removed;

    /** Replaces the list of the thread's current invocation until {@link #uninstall}. */
    @SuppressWarnings("unchecked") // The server's list is raw.
    PayaraResourceList(PayaraObject invocations, PayaraObject manager, PayaraDataSources sources) {
        this.invocations = invocations;
        this.manager = manager;
        this.sources = sources;
        this.invocation = invocations.get("getCurrentInvocation");
        this.instance = invocation.call("getInstance");
        this.previous = invocation.call("getResourceHandler");
        // The server would keep a list that it creates now, and with it the application.
        List<Object> list = (List<Object>) manager.call("getExistingResourceList", instance, invocation.target());
        this.temporary = list == null;
        // Bypass the list of an enclosing transaction, which would handle each connection a second time.
        this.handles =
                list instanceof PayaraResourceList outer ? outer.handles : list == null ? new ArrayList<>() : list;
    }

    void install(Class<?> resourceHandler) {
        invocation.call(
                "setResourceHandler",
                Reflection.implement(
                        resourceHandler,
                        (self, method, arguments) -> method.getName().equals("getResourceList")
                                ? listFor(self)
                                : method.invoke(sources, arguments)));
        if (instance == null) {
            // The server keeps no list for an invocation without an instance, as on a thread that a connector has
            // started.
            invocation.write("instance", new Object());
        }
    }

    void uninstall() {
        removed = true;
        invocation.call("setResourceHandler", previous);
        invocation.write("instance", instance);
        if (temporary && !handles.isEmpty()) {
            listOf(invocation).addAll(handles);
        }
    }

    /** A task that the consumer submits gets a clone of its invocation, with this handler. It needs a list of its own. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object listFor(Object handler) {
        Object current = invocations.call("getCurrentInvocation");
        if (current != null && current != invocation.target()) {
            PayaraObject clone = new PayaraObject(current);
            if (clone.call("getResourceHandler") == handler) {
                clone.call("setResourceHandler", (Object) null);
                return listOf(clone);
            }
        }
        return !removed && thread.equals(Thread.currentThread()) ? this : null;
    }

    @SuppressWarnings("unchecked") // The server's list is raw.
    private List<Object> listOf(PayaraObject owner) {
        return (List<Object>) manager.get("getResourceList", owner.call("getInstance"), owner.target())
                .target();
    }

    @Override
    public void add(int index, Object handle) {
        if (invocation.call("getTransaction") instanceof Transaction transaction) {
            sources.beforeEnlistment(new PayaraObject(handle), transaction);
        }
        handles.add(index, handle);
    }

    @Override
    public Object get(int index) {
        return handles.get(index);
    }

    @Override
    public Object remove(int index) {
        return handles.remove(index);
    }

    @Override
    public int size() {
        return handles.size();
    }
}
