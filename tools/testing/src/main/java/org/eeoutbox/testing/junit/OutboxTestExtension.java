package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.Produces;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.internal.InjectedComponents;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store.CloseableResource;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Ties a container to the life cycle of a test method. */
final class OutboxTestExtension implements BeforeEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(OutboxTest.class);

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, SQLException {
        List<Object> instances = context.getRequiredTestInstances().getAllInstances();
        Deployment deployment = Deployment.of(context.getRequiredTestClass());
        Map<String, String> config = new HashMap<>();
        List<Class<?>> tests = new ArrayList<>();
        List<Class<?>> excluded = new ArrayList<>();
        for (Object instance : instances) {
            tests.add(instance.getClass());
            Optional<OutboxTest> test = AnnotationSupport.findAnnotation(instance.getClass(), OutboxTest.class);
            if (test.isPresent()) {
                deployment = deployment.change(
                        List.of(test.get().beans()), List.of(test.get().exclude()));
                excluded.addAll(List.of(test.get().exclude()));
                config.putAll(parse(test.get().config()));
            }
        }
        Container container = new Container();
        context.getStore(NAMESPACE).put(Container.class, (CloseableResource) container::close);
        deployment = deployment.change(List.of(Holder.class), List.of());
        container.start(InjectedComponents.addTo(deployment, tests, excluded), config);
        TestOutbox outbox = new TestOutbox(container);
        container.beans().select(Holder.class).get().outbox = outbox;
        context.getStore(NAMESPACE).put(TestOutbox.class, outbox);
        instances.forEach(container::inject);
    }

    static Map<String, String> parse(String... entries) {
        Map<String, String> config = new HashMap<>();
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new ExtensionConfigurationException(
                        "@OutboxTest has the config entry '" + entry + "'. Write it as key=value.");
            }
            config.put(parts[0].strip(), parts[1].strip());
        }
        return config;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestOutbox.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return requireNonNull(
                context.getStore(NAMESPACE).get(TestOutbox.class),
                "Each test has its own TestOutbox. Take it in the test method, in @BeforeEach or by @Inject.");
    }

    /** Makes the test's outbox injectable. */
    @jakarta.inject.Singleton
    static class Holder {
        @Produces
        @Nullable
        TestOutbox outbox;
    }
}
