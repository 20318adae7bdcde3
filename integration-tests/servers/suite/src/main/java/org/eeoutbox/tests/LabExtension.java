package org.eeoutbox.tests;

import org.jboss.arquillian.container.spi.Container;
import org.jboss.arquillian.container.spi.ContainerRegistry;
import org.jboss.arquillian.container.spi.client.protocol.metadata.HTTPContext;
import org.jboss.arquillian.container.spi.client.protocol.metadata.ProtocolMetaData;
import org.jboss.arquillian.container.spi.context.annotation.DeploymentScoped;
import org.jboss.arquillian.container.spi.event.container.AfterDeploy;
import org.jboss.arquillian.core.api.InstanceProducer;
import org.jboss.arquillian.core.api.annotation.Inject;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.AfterSuite;

/**
 * Starts the {@link Lab} before Arquillian boots a server, tells the server where it is, and ends it after the last
 * test. Lives in the client JVM only.
 */
public final class LabExtension implements LoadableExtension {

    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(Lifecycle.class).observer(LoopbackAddress.class);
    }

    /** Payara's adapter reports the machine's network address, although the server listens on the loopback interface only. */
    public static final class LoopbackAddress {

        @Inject
        @DeploymentScoped
        private InstanceProducer<ProtocolMetaData> metadata;

        /**
         * Replaces the host to which the tests connect.
         *
         * @param event a deployment that has succeeded
         */
        public void replaceHost(@Observes AfterDeploy event) {
            if (!event.getDeployableContainer().getClass().getName().startsWith("fish.payara.")
                    || metadata.get() == null) {
                return;
            }
            ProtocolMetaData local = new ProtocolMetaData();
            for (HTTPContext reported : metadata.get().getContexts(HTTPContext.class)) {
                HTTPContext context = new HTTPContext(reported.getName(), "127.0.0.1", reported.getPort());
                reported.getServlets().forEach(context::add);
                local.addContext(context);
            }
            metadata.set(local);
        }
    }

    /** Arquillian makes and keeps the one instance. */
    public static final class Lifecycle {

        private Lab lab;

        /**
         * Starts the lab.
         *
         * @param registry the containers, not yet set up
         */
        public void start(@Observes ContainerRegistry registry) {
            lab = Lab.start();
            for (Container<?> container : registry.getContainers()) {
                Server.current()
                        .adapterProperties(lab)
                        .forEach(container.getContainerConfiguration()::overrideProperty);
            }
        }

        /**
         * Ends the lab, after the servers: Arquillian's own observers come first.
         *
         * @param event the end of all tests
         */
        public void stop(@Observes(precedence = -100) AfterSuite event) {
            if (lab != null) {
                lab.close();
            }
        }
    }
}
