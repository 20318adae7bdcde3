package org.eeoutbox.jpa;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.jspecify.annotations.NullMarked;

/** The order of the packages that run inside the application's container and transactions. */
@NullMarked
@AnalyzeClasses(packages = "org.eeoutbox.jpa", importOptions = DoNotIncludeTests.class)
class ApplicationSideLayersTest {

    @ArchTest
    static final ArchRule packagesAreUsedOnlyFromAbove = layeredArchitecture()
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
