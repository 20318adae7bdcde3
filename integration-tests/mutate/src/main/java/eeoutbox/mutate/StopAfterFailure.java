package eeoutbox.mutate;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the remaining tests of a {@link MutantWorker}'s request once one has failed. */
public final class StopAfterFailure implements ExecutionCondition {

    static final AtomicBoolean FAILED = new AtomicBoolean();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return FAILED.get()
                ? ConditionEvaluationResult.disabled("An earlier test has failed")
                : ConditionEvaluationResult.enabled("No test has failed");
    }
}
