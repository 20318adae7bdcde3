package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.Stateless;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Outbox;
import org.eeoutbox.internal.host.DeploymentReport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RelayExtensionTest {

    private final RelayExtension extension = new RelayExtension();

    /** Has its own copy of this package. */
    @AutoClose
    private final URLClassLoader other =
            new URLClassLoader(
                    new URL[] {
                        WarRelay.class.getProtectionDomain().getCodeSource().getLocation()
                    },
                    getClass().getClassLoader()) {
                @Override
                protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                    if (!name.startsWith(WarRelay.class.getPackageName())) {
                        return super.loadClass(name, resolve);
                    }
                    Class<?> loaded = findLoadedClass(name);
                    return loaded == null ? findClass(name) : loaded;
                }
            };

    @BeforeEach
    void anApplicationThatStoresEvents() {
        discover(ProcessBean.class, Outbox.class);
        discover(ProcessBean.class, RunningNode.class);
    }

    @Test
    void itsOwnRelayIsEnough() {
        discover(ProcessSessionBean.class, WarRelay.class);

        assertThat(errors()).isEmpty();
    }

    @Test
    void theRelayOfAnEarlierDeploymentNeedsARestart() throws ClassNotFoundException {
        discover(ProcessSessionBean.class, other.loadClass(WarRelay.class.getName()));

        assertThat(errors())
                .singleElement()
                .asString()
                .contains("Restart the server")
                .doesNotContain("'off'");
    }

    @Test
    void theRelayOfAnotherWarIsNotTakenForThat() throws ClassNotFoundException {
        discover(ProcessBean.class, other.loadClass(RunningNode.class.getName()));
        discover(ProcessSessionBean.class, other.loadClass(WarRelay.class.getName()));

        assertThat(errors()).singleElement().asString().contains("the server has not deployed it");
    }

    @Test
    void aSecondConsumerWithoutAScopeFailsTheDeployment() throws NoSuchMethodException {
        discover(ProcessSessionBean.class, WarRelay.class);
        Method on = Billing.class.getDeclaredMethod("on", String.class);
        Object method = proxy(AnnotatedMethod.class, (self, called, arguments) -> on);
        Object type = proxy(AnnotatedType.class, (self, called, arguments) -> Collections.singleton(method));
        Object bean = proxy(Bean.class, (self, called, arguments) -> Billing.class);
        extension.consumer((ProcessManagedBean<?>) proxy(
                ProcessManagedBean.class,
                (self, called, arguments) -> called.getName().equals("getBean") ? bean : type));

        assertThat(errors())
                .singleElement()
                .asString()
                .contains(Mailer.class.getName(), "Add @ApplicationScoped", "@Vetoed")
                .doesNotContain(Billing.class.getName());
    }

    /** An EJB, so that the Weld containers of other tests do not discover it. */
    @Stateless
    static class Billing {
        @Incoming("orders")
        void on(String event) {}
    }

    static class Mailer {
        @Incoming("orders")
        void on(String event) {}
    }

    private void discover(Class<?> kind, Class<?> type) {
        Object bean = proxy(
                Bean.class, (self, method, arguments) -> method.getName().equals("getTypes") ? Set.of(type) : type);
        extension.collect((ProcessBean<?>) proxy(kind, (self, method, arguments) -> bean));
    }

    private List<String> errors() {
        List<String> errors = new ArrayList<>();
        var discovery = (AfterBeanDiscovery) proxy(
                AfterBeanDiscovery.class,
                (self, method, arguments) -> method.getName().equals("hashCode")
                        ? (Object) System.identityHashCode(self)
                        : errors.add(arguments[0].toString()));
        extension.check(discovery);
        DeploymentReport.failDiscovery(
                discovery, (BeanManager) proxy(BeanManager.class, (self, method, arguments) -> null));
        return errors;
    }

    private static Object proxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }
}
