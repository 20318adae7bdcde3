package org.eeoutbox.jpa;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.sql.PreparedStatement;
import org.eeoutbox.jpa.jdbc.Sql;

@AnalyzeClasses(packages = "org.eeoutbox.jpa", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("org.eeoutbox.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule viewsChangesAndErasuresDoNotKnowEachOther =
            slices().matching("..jpa.operations.(view|change|erase)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule theOperationsTablesAndAuditKnowNoOperation = noClasses()
            .that()
            .resideInAnyPackage("..operations.tables", "..operations.audit")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..operations.view", "..operations.change", "..operations.erase");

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

    @ArchTest
    static final ArchRule theApplicationSideIsUsedOnlyFromAbove = layeredArchitecture()
            .consideringAllDependencies()
            .layer("inbox")
            .definedBy("..jpa.inbox..")
            .layer("capture")
            .definedBy("..jpa.capture..")
            .layer("server")
            .definedBy("..jpa.server..")
            .layer("provider")
            .definedBy("..jpa.provider..")
            .layer("stores")
            .definedBy("..jpa.wiring.stores..")
            .whereLayer("inbox")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("capture")
            .mayOnlyBeAccessedByLayers("inbox")
            .whereLayer("server")
            .mayOnlyBeAccessedByLayers("inbox")
            .whereLayer("provider")
            .mayOnlyBeAccessedByLayers("inbox", "capture")
            .whereLayer("stores")
            .mayOnlyBeAccessedByLayers("inbox", "capture", "server");
}
