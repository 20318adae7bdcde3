package org.eeoutbox.quarkus.internal.deployment;

import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.AutoAddScopeBuildItem;
import io.quarkus.arc.deployment.InjectionPointTransformerBuildItem;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.InjectionPointsTransformer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.execannotations.ExecutionModelAnnotationsAllowedBuildItem;
import jakarta.enterprise.inject.Typed;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eeoutbox.quarkus.internal.OutboxOnly;
import org.eeoutbox.relay.messaging.MessagingDefaults;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.DotName;
import org.jboss.jandex.Type;

/** Keeps the outbox's channels and connectors apart from Quarkus's own messaging, and lets consumers be written alike for both. */
public class MessagingSteps {

    static final List<DotName> INCOMING = List.of(
            DotName.createSimple(Incoming.class),
            DotName.createSimple("io.smallrye.reactive.messaging.annotations.Incomings"));

    private static final DotName CONNECTOR = DotName.createSimple(Connector.class);

    /** For Quarkus. */
    public MessagingSteps() {}

    /** Quarkus would open their channels a second time, and with two connectors no longer choose one for its own channels. */
    @BuildStep
    AnnotationsTransformerBuildItem hideConnectors() {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                // After Quarkus has bound the interceptor with which it adds an operator to a connector's streams.
                .priority(0)
                .whenAnyMatch(CONNECTOR)
                .whenClass(type -> type.name().toString().startsWith("org.eeoutbox."))
                .transform(type -> {
                    Type own = Type.create(type.declaration().asClass().name(), Type.Kind.CLASS);
                    type.remove(each -> each.name().equals(CONNECTOR)
                            || each.name().toString().startsWith("io.quarkus."));
                    type.add(AnnotationInstance.builder(Typed.class)
                            .value(new Type[] {own})
                            .build());
                }));
    }

    @BuildStep
    InjectionPointTransformerBuildItem hideChannels() {
        return new InjectionPointTransformerBuildItem(new InjectionPointsTransformer() {
            @Override
            public boolean appliesTo(Type type) {
                return type.kind() == Type.Kind.PARAMETERIZED_TYPE
                        && type.asParameterizedType()
                                .arguments()
                                .get(0)
                                .name()
                                .equals(DotName.createSimple(Config.class));
            }

            @Override
            public void transform(TransformationContext point) {
                AnnotationTarget target = point.getAnnotationTarget();
                if (target.kind() == AnnotationTarget.Kind.METHOD_PARAMETER
                        && target.asMethodParameter()
                                .method()
                                .declaringClass()
                                .name()
                                .toString()
                                .equals(MessagingDefaults.FACTORY)) {
                    point.transform().removeAll().add(OutboxOnly.class).done();
                }
            }
        });
    }

    @BuildStep
    AutoAddScopeBuildItem consumersAreBeans() {
        return AutoAddScopeBuildItem.builder()
                .containsAnnotations(INCOMING.toArray(DotName[]::new))
                .defaultScope(BuiltinScope.SINGLETON)
                .reason("It has an @Incoming method")
                .build();
    }

    /** The outbox calls every consumer on a thread that may block. */
    @BuildStep
    ExecutionModelAnnotationsAllowedBuildItem consumersMayBeBlocking() {
        return new ExecutionModelAnnotationsAllowedBuildItem(
                method -> INCOMING.stream().anyMatch(method::hasDeclaredAnnotation));
    }
}
