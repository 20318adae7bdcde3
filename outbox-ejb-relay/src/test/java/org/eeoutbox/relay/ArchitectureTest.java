package org.eeoutbox.relay;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.Rebalances;
import org.eeoutbox.internal.connector.TcpProbe;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.ApplicationServer;
import org.eeoutbox.internal.kafka.KafkaBatchSize;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.spi.broker.BrokerBinding;

@AnalyzeClasses(packages = "org.eeoutbox.relay", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("smoke")
class ArchitectureTest {

    /** From the top. A package may use those in the layers below it. */
    private static final List<List<String>> LAYERS = List.of(
            List.of("ejb"),
            List.of("node"),
            List.of("channel", "stores"),
            List.of("health", "delivery"),
            List.of("metrics", "tracing"),
            List.of("consumer", "kafka", "amqp"),
            List.of("engine", "messaging", "cdc", "smallrye"));

    @ArchTest
    static final ArchRule everyPackageUsesOnlyLowerLayers = layers();

    private static ArchRule layers() {
        LayeredArchitecture rule = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitecture()
                .layer("log")
                .definedBy("org.eeoutbox.relay")
                .whereLayer("log")
                .mayNotAccessAnyLayer();
        List<String> below = new ArrayList<>(List.of("log"));
        for (int i = LAYERS.size() - 1; i >= 0; i--) {
            for (String name : LAYERS.get(i)) {
                rule = rule.layer(name)
                        .definedBy("org.eeoutbox.relay." + name + "..")
                        .whereLayer(name)
                        .mayOnlyAccessLayers(below.toArray(String[]::new));
            }
            below.addAll(LAYERS.get(i));
        }
        return rule;
    }

    @ArchTest
    static final ArchRule theEngineIsPlainJava = noClasses()
            .that()
            .resideInAPackage("org.eeoutbox.relay.engine..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("jakarta..", "javax..", "org.eclipse.microprofile..", "org.apache.kafka..");

    @ArchTest
    static final ArchRule theNodeGetsItsPartsWithoutCdi = noClasses()
            .that()
            .resideInAPackage("org.eeoutbox.relay.node..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("jakarta..");

    @ArchTest
    static final ArchRule onlyTheEjbPackageKnowsTheServer = noClasses()
            .that()
            .resideOutsideOfPackage("org.eeoutbox.relay.ejb..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("jakarta.ejb..", "jakarta.enterprise.concurrent..");

    @ArchTest
    static final ArchRule theNodeKnowsNoImplementationOfMessaging = noClasses()
            .that()
            .resideInAnyPackage("..relay.node..", "..relay.channel..", "..relay.consumer..", "..relay.delivery..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.smallrye..");

    @ArchTest
    static final ArchRule noPackageCycles =
            slices().matching("org.eeoutbox.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule kafkaStaysInItsPackage = confined("org.eeoutbox.relay.kafka..", "org.apache.kafka..");

    @ArchTest
    static final ArchRule amqpStaysInItsPackage = confined("org.eeoutbox.relay.amqp..", "org.apache.qpid..");

    @ArchTest
    static final ArchRule bindingsUseOnlyThePublicSpi = noClasses()
            .that()
            .resideInAnyPackage("org.eeoutbox.relay.kafka..", "org.eeoutbox.relay.amqp..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "..relay.channel..", "..relay.engine..", "org.eeoutbox.internal..", "io.smallrye..")
                    // Shared with the Kafka connector, which must not depend on the relay.
                    .and(not(type(KafkaBatchSize.class)))
                    // A connector's way to tell the delivery of a revocation, which outbox-kafka uses too.
                    .and(not(type(Assignment.class)))
                    .and(not(type(Rebalances.class)))
                    // Only reads a system property, as any other binding can.
                    .and(not(type(ApplicationServer.class)))
                    // Only saves a copy. In the public SPI it would make OutboxMessage mutable.
                    .and(not(type(SharedPayload.class)))
                    // Plumbing without any state of the relay: a class loader, a key's name and a TCP connect.
                    .and(not(type(ApplicationLoader.class)))
                    .and(not(type(MessagingKeys.class)))
                    .and(not(type(TcpProbe.class))));

    /** Every binding is instantiated, also in applications that use another broker. */
    @ArchTest
    static final ArchRule bindingsLoadWithoutTheirClients = noClasses()
            .that()
            .implement(BrokerBinding.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache..");

    private static ArchRule confined(String binding, String client) {
        return noClasses()
                .that()
                .resideOutsideOfPackage(binding)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(binding, client);
    }
}
