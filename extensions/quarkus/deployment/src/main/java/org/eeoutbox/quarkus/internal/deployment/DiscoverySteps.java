package org.eeoutbox.quarkus.internal.deployment;

import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.SyntheticBeanBuildItem;
import io.quarkus.arc.deployment.UnremovableBeanBuildItem;
import io.quarkus.builder.item.SimpleBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.hibernate.orm.deployment.PersistenceUnitDescriptorBuildItem;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.TransactionWatched;
import org.eeoutbox.jpa.inbox.InboxDeployment;
import org.eeoutbox.quarkus.internal.BuildFacts;
import org.eeoutbox.quarkus.internal.OutboxRecorder;
import org.eeoutbox.quarkus.internal.ReflectedType;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.consumer.ConsumerMethod;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationTransformation.TransformationContext;
import org.jboss.jandex.DotName;

/**
 * Runs the outbox's discovery on the application's classes, and annotates the consumers as it says. The start runs it again with the
 * configuration of the run, and only then reports what is wrong.
 */
public class DiscoverySteps {

    /** The result, for the step that records it. */
    static final class Discovered extends SimpleBuildItem {
        final List<String> classes;
        final Optional<Set<String>> takenOver;

        Discovered(List<String> classes, Optional<Set<String>> takenOver) {
            this.classes = classes;
            this.takenOver = takenOver;
        }
    }

    /** For Quarkus. */
    public DiscoverySteps() {}

    @BuildStep
    Discovered discover(
            CombinedIndexBuildItem index,
            Capabilities capabilities,
            BuildProducer<AnnotationsTransformerBuildItem> changes,
            BuildProducer<UnremovableBeanBuildItem> kept) {
        List<String> classes = Candidates.in(index.getIndex());
        kept.produce(UnremovableBeanBuildItem.beanClassNames(Set.copyOf(classes)));
        ChannelDeployment channels = new ChannelDeployment();
        InboxDeployment inbox = new InboxDeployment();
        List<ConsumerMethod> callable = new ArrayList<>();
        for (String name : classes) {
            ReflectedType<?> type = new ReflectedType<>(BuildFacts.load(name), Set.of());
            channels.addEvents(type);
            callable.addAll(channels.addType(type));
            inbox.addType(type).forEach(method -> bindInbox(method, changes));
        }
        if (capabilities.isMissing(Capability.MESSAGING)) {
            watchTransactions(callable, changes);
            return new Discovered(classes, Optional.empty());
        }
        channels.planWithOwnConnectors(true);
        Set<ConsumerMethod> takenOver = channels.takenOver();
        callable.retainAll(takenOver);
        watchTransactions(callable, changes);
        for (ConsumerMethod consumer : takenOver) {
            changes.produce(change(
                    consumer.method(), method -> method.remove(each -> MessagingSteps.INCOMING.contains(each.name()))));
        }
        return new Discovered(
                classes,
                Optional.of(takenOver.stream().map(BuildFacts::nameOf).collect(Collectors.toCollection(TreeSet::new))));
    }

    private static void bindInbox(ConsumerSignature signature, BuildProducer<AnnotationsTransformerBuildItem> changes) {
        signature
                .idempotentName()
                .ifPresent(name -> changes.produce(change(signature.method(), method -> {
                    method.remove(each -> each.name().equals(DotName.createSimple(Idempotent.class)));
                    method.add(AnnotationInstance.builder(Idempotent.class)
                            .value(name)
                            .build());
                })));
    }

    private static void watchTransactions(
            Collection<ConsumerMethod> consumers, BuildProducer<AnnotationsTransformerBuildItem> changes) {
        consumers.stream()
                .filter(Interception::isPossible)
                .map(consumer -> consumer.signature().method())
                .distinct()
                .forEach(each -> changes.produce(change(each, method -> method.add(TransactionWatched.class))));
    }

    private static AnnotationsTransformerBuildItem change(Method target, Consumer<TransformationContext> change) {
        List<String> parameters =
                Stream.of(target.getParameterTypes()).map(Class::getName).toList();
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenMethod(DotName.createSimple(target.getDeclaringClass()), target.getName())
                .whenMethod(method -> method.parameterTypes().stream()
                        .map(type -> type.name().toString())
                        .toList()
                        .equals(parameters))
                .transform(change));
    }

    @BuildStep
    @Record(ExecutionTime.STATIC_INIT)
    SyntheticBeanBuildItem facts(
            OutboxRecorder recorder, Discovered found, List<PersistenceUnitDescriptorBuildItem> units) {
        return SyntheticBeanBuildItem.configure(BuildFacts.class)
                .scope(Singleton.class)
                .supplier(recorder.facts(found.classes, found.takenOver, PersistenceSteps.dataSourceOf(units)))
                .done();
    }
}
