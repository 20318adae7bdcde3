package org.eeoutbox.jpa;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.sql.PreparedStatement;
import java.util.List;
import java.util.Set;
import org.eeoutbox.jpa.jdbc.Sql;

@AnalyzeClasses(packages = "org.eeoutbox.jpa", importOptions = DoNotIncludeTests.class)
@ArchTag("smoke")
class ArchitectureTest {

    private static final String ROOT = "org.eeoutbox.jpa";

    /** A package may use only those before it. contributing/architecture.md describes them in the same order. */
    private static final List<String> ORDER = List.of(
            "",
            ".jdbc",
            ".schema",
            ".dialect",
            ".dialect.innodb",
            ".store",
            ".store.state",
            ".store.copies",
            ".store.backlog",
            ".store.rollout",
            ".store.presence",
            ".store.relay",
            ".retention",
            ".db.h2",
            ".db.mariadb",
            ".db.mysql",
            ".db.postgresql",
            ".operations.tables",
            ".operations.audit",
            ".operations.view",
            ".operations.change",
            ".operations.erase",
            ".operations",
            ".payload",
            ".guard",
            ".wiring",
            ".wiring.stores",
            ".provider",
            ".server.liberty",
            ".server.payara",
            ".server.wildfly",
            ".server",
            ".capture.metadata",
            ".capture.tenant",
            ".capture",
            ".inbox.transport",
            ".inbox.tenant",
            ".inbox.transaction",
            ".inbox.batch",
            ".inbox");

    @ArchTest
    static void everyPackageHasItsPlaceInTheOrder(JavaClasses classes) {
        Set<String> packages = classes.stream()
                .map(type -> type.getPackageName().substring(ROOT.length()))
                .collect(toSet());

        assertThat(packages).containsExactlyInAnyOrderElementsOf(ORDER);
    }

    @ArchTest
    static void packagesUseOnlyEarlierOnes(JavaClasses classes) {
        List<String> packages = ORDER.stream().map(name -> ROOT + name).toList();
        for (int i = 1; i < packages.size(); i++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(packages.subList(0, i).toArray(String[]::new))
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(packages.get(i))
                    .check(classes);
        }
    }

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("org.eeoutbox.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule viewsChangesAndErasuresDoNotKnowEachOther =
            slices().matching("..jpa.operations.(view|change|erase)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule sharedCodeKnowsNoDatabase = noClasses()
            .that()
            .resideOutsideOfPackages("..jpa.db..", "..innodb")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..jpa.db..", "..innodb");

    @ArchTest
    static final ArchRule theInnoDbBaseKnowsNoDatabase = noClasses()
            .that()
            .resideInAPackage("..innodb")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..jpa.db..");

    @ArchTest
    static final ArchRule databasesDoNotKnowEachOther =
            slices().matching("..jpa.db.(*)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule onlyTheExecutorPreparesStatements = noClasses()
            .that()
            .doNotBelongToAnyOf(Sql.class)
            .should()
            .dependOnClassesThat()
            .areAssignableTo(PreparedStatement.class);
}
