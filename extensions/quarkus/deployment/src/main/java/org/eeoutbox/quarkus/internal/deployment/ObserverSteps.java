package org.eeoutbox.quarkus.internal.deployment;

import io.quarkus.arc.deployment.BeanContainerBuildItem;
import io.quarkus.arc.deployment.ObserverTransformerBuildItem;
import io.quarkus.arc.deployment.SynthesisFinishedBuildItem;
import io.quarkus.arc.processor.ObserverInfo;
import io.quarkus.arc.processor.ObserverTransformer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.BytecodeTransformerBuildItem;
import io.quarkus.deployment.builditem.ServiceStartBuildItem;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.jpa.capture.ObservedTypes;
import org.eeoutbox.quarkus.internal.OutboxRecorder;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.DotName;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.MethodParameterInfo;
import org.jboss.jandex.Type;
import org.jspecify.annotations.NullMarked;

/** Makes the application's observers run between capture's first and last observer, and report what they throw. */
@NullMarked
public class ObserverSteps {

    /** The priorities this close to an extreme move together, and so keep their order. */
    private static final int MARGIN = 1 << 20;

    /** For Quarkus. */
    public ObserverSteps() {}

    @BuildStep
    @Record(ExecutionTime.RUNTIME_INIT)
    ServiceStartBuildItem observedTypes(
            OutboxRecorder recorder, SynthesisFinishedBuildItem container, BeanContainerBuildItem beans) {
        Map<String, Boolean> types = new TreeMap<>();
        for (ObserverInfo observer : ofApplication(container)) {
            types.merge(observer.getObservedType().name().toString(), runsInsideFire(observer), Boolean::logicalOr);
        }
        recorder.observers(beans.getValue(), types);
        return new ServiceStartBuildItem("ee-outbox-observers");
    }

    @BuildStep
    ObserverTransformerBuildItem extremePriorities() {
        return new ObserverTransformerBuildItem(new ObserverTransformer() {
            @Override
            public boolean appliesTo(Type observed, Set<AnnotationInstance> qualifiers) {
                return isEnclosed(observed);
            }

            @Override
            public void transform(TransformationContext observer) {
                MethodInfo method = observer.getMethod();
                if (method == null || !isOfApplication(method.declaringClass().name(), observer.getQualifiers())) {
                    return;
                }
                int priority = priorityOf(method);
                if (Math.abs((long) priority) > Integer.MAX_VALUE - MARGIN) {
                    observer.transform()
                            .priority(priority - Integer.signum(priority))
                            .done();
                }
            }
        });
    }

    @BuildStep
    List<BytecodeTransformerBuildItem> reportedFailures(SynthesisFinishedBuildItem container) {
        return ofApplication(container).stream()
                .filter(each -> !each.isSynthetic() && runsInsideFire(each) && isEnclosed(each.getObservedType()))
                .map(ObserverInfo::getEventParameter)
                .distinct()
                .map(event -> new BytecodeTransformerBuildItem(
                        event.method().declaringClass().name().toString(),
                        (name, next) -> new ObserverFailureHandler(next, event)))
                .toList();
    }

    private static List<ObserverInfo> ofApplication(SynthesisFinishedBuildItem container) {
        return container.getObservers().stream()
                .filter(each -> isOfApplication(each.getBeanClass(), each.getQualifiers()))
                .toList();
    }

    private static boolean isOfApplication(DotName bean, Collection<AnnotationInstance> qualifiers) {
        return ObservedTypes.isOfApplication(
                bean.toString(), qualifiers.stream().map(each -> each.name().toString()));
    }

    private static int priorityOf(MethodInfo observer) {
        for (MethodParameterInfo parameter : observer.parameters()) {
            if (parameter.hasAnnotation(Observes.class) && parameter.hasAnnotation(Priority.class)) {
                return parameter.annotation(Priority.class).value().asInt();
            }
        }
        return ObserverMethod.DEFAULT_PRIORITY;
    }

    private static boolean runsInsideFire(ObserverInfo observer) {
        return !observer.isAsync() && observer.getTransactionPhase() == TransactionPhase.IN_PROGRESS;
    }

    private static boolean isEnclosed(Type observed) {
        return observed.kind() != Type.Kind.PRIMITIVE
                && ObservedTypes.isEnclosed(observed.name().toString());
    }
}
