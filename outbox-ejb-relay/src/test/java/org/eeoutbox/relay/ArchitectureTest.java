package org.eeoutbox.relay;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.Rebalances;
import org.eeoutbox.internal.kafka.KafkaBatchSize;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.spi.broker.BrokerBinding;

@AnalyzeClasses(packages = "org.eeoutbox.relay", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule theEngineIsPlainJava = noClasses()
            .that()
            .resideInAPackage("org.eeoutbox.relay.engine..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "jakarta..",
                    "javax..",
                    "org.eclipse.microprofile..",
                    "org.apache.kafka..",
                    "org.eeoutbox.relay.channel..",
                    "org.eeoutbox.relay.ejb..");

    @ArchTest
    static final ArchRule theChannelsKnowNoServer = noClasses()
            .that()
            .resideInAPackage("org.eeoutbox.relay.channel..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.eeoutbox.relay.ejb..", "jakarta.ejb..", "io.smallrye..");

    @ArchTest
    static final ArchRule consumersKnowNoServerAndNoConnector = noClasses()
            .that()
            .resideInAnyPackage("org.eeoutbox.relay.consumer..", "org.eeoutbox.relay.delivery..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.eeoutbox.relay.ejb..", "jakarta.ejb..", "io.smallrye..");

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
                    // Only saves a copy. In the public SPI it would make OutboxMessage mutable.
                    .and(not(type(SharedPayload.class))));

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
