package org.eeoutbox.quarkus.internal;

import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.test.junit.callback.QuarkusTestAfterTestExecutionCallback;
import io.quarkus.test.junit.callback.QuarkusTestBeforeEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestMethodContext;
import java.util.Optional;

/** Reports the start and the end of each test to {@link CurrentTest}. Only Quarkus's JUnit extension loads it. */
public final class TestBoundaries implements QuarkusTestBeforeEachCallback, QuarkusTestAfterTestExecutionCallback {

    /** For the service loader. */
    public TestBoundaries() {}

    @Override
    public void beforeEach(QuarkusTestMethodContext context) {
        current().ifPresent(CurrentTest::begin);
    }

    @Override
    public void afterTestExecution(QuarkusTestMethodContext context) {
        if (!context.getTestStatus().isTestFailed()) {
            current().ifPresent(CurrentTest::requireExpectedFailures);
        }
    }

    /** Empty in a {@code @QuarkusIntegrationTest}, whose application is another process. */
    private static Optional<CurrentTest> current() {
        ArcContainer container = Arc.container();
        return container == null
                ? Optional.empty()
                : Optional.ofNullable(container.instance(CurrentTest.class).get());
    }
}
