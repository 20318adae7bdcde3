package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.Produces;
import java.io.IOException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.internal.InjectedComponents;
import org.eeoutbox.testing.internal.MissingEngines;
import org.eeoutbox.testing.internal.OldEclipseLink;
import org.eeoutbox.testing.internal.ServerLogin;
import org.eeoutbox.testing.internal.TestBeans;
import org.eeoutbox.testing.internal.TestProducer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store.CloseableResource;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;

/** Ties a container to the life cycle of a test method. */
final class OutboxTestExtension
        implements BeforeEachCallback,
                InvocationInterceptor,
                BeforeTestExecutionCallback,
                AfterTestExecutionCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(OutboxTest.class);

    /** The start of a test's application, while it is still to come. */
    private interface PendingStart {
        void run() throws IOException, SQLException;
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, SQLException {
        MissingEngines.checkBeside(context.getRequiredTestClass());
        TestSettings settings = TestSettings.of(testClasses(context));
        List<TestProducer> producers = producers(context);
        if (producers.isEmpty()) {
            start(context, settings, producers);
        } else {
            // Mockito's extension may come after this one, and startup code may need its mocks.
            context.getStore(NAMESPACE)
                    .put(PendingStart.class, (PendingStart) () -> start(context, settings, producers));
        }
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        startIfPending(context);
        invocation.proceed();
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) throws IOException, SQLException {
        startIfPending(context);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()) {
            context.getStore(NAMESPACE).get(TestOutbox.class, TestOutbox.class).assertExpectationsMet();
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        OldEclipseLink.explain(failure);
        throw failure;
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        handleTestExecutionException(context, failure);
    }

    private static void startIfPending(ExtensionContext context) throws IOException, SQLException {
        PendingStart start = context.getStore(NAMESPACE).remove(PendingStart.class, PendingStart.class);
        if (start != null) {
            start.run();
        }
    }

    private static List<Class<?>> testClasses(ExtensionContext context) {
        return context.getRequiredTestInstances().getAllInstances().stream()
                .<Class<?>>map(Object::getClass)
                .toList();
    }

    /** The annotations of the enclosing tests come first. */
    private static List<OutboxTest> annotations(ExtensionContext context) {
        return context.getRequiredTestInstances().getAllInstances().stream()
                .flatMap(test -> AnnotationSupport.findAnnotation(test.getClass(), OutboxTest.class).stream())
                .toList();
    }

    private static List<TestProducer> producers(ExtensionContext context) {
        List<TestProducer> producers = new ArrayList<>(
                TestProducer.in(context.getRequiredTestInstances().getAllInstances()));
        // CDI itself finds the producers of a test that is named as a bean.
        for (OutboxTest test : annotations(context)) {
            producers.removeIf(
                    each -> List.of(test.beans()).contains(each.member().getDeclaringClass()));
        }
        return producers;
    }

    private static void start(ExtensionContext context, TestSettings settings, List<TestProducer> producers)
            throws IOException, SQLException {
        List<Object> instances = context.getRequiredTestInstances().getAllInstances();
        Deployment deployment = Deployment.of(context.getRequiredTestClass());
        List<Class<?>> excluded = new ArrayList<>();
        for (OutboxTest test : annotations(context)) {
            deployment = deployment.change(List.of(test.beans()), List.of(test.exclude()));
            excluded.addAll(List.of(test.exclude()));
        }
        Class<? extends TestDatabase> database = settings.database();
        ServerLogin server = database == null ? null : StartedDatabase.loginOf(database, context);
        TestBeans testBeans = new TestBeans(producers, deployment);
        excluded.addAll(testBeans.replacedClasses());
        Container container = new Container();
        // JUnit before 5.13 closes only the first type, and later versions warn unless it has the second.
        context.getStore(NAMESPACE).put(Container.class, (CloseableResource & AutoCloseable) container::close);
        deployment = deployment.change(List.of(Holder.class), List.of());
        try {
            container.start(
                    InjectedComponents.addTo(deployment, testClasses(context), excluded),
                    settings.config(),
                    testBeans,
                    server);
        } catch (RuntimeException | AbstractMethodError failure) {
            OldEclipseLink.explain(failure);
            throw failure;
        }
        TestOutbox outbox = new TestOutbox(container);
        container.beans().select(Holder.class).get().outbox = outbox;
        context.getStore(NAMESPACE).put(TestOutbox.class, outbox);
        instances.forEach(container::inject);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestOutbox.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        try {
            startIfPending(context);
        } catch (IOException | SQLException e) {
            throw new IllegalStateException("The test application did not start: " + e, e);
        }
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
