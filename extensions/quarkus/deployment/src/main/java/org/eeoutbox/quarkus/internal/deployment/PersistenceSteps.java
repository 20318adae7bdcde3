package org.eeoutbox.quarkus.internal.deployment;

import static io.quarkus.hibernate.orm.runtime.PersistenceUnitUtil.DEFAULT_PERSISTENCE_UNIT_NAME;

import io.quarkus.datasource.common.runtime.DataSourceUtil;
import io.quarkus.deployment.IsProduction;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.RunTimeConfigurationDefaultBuildItem;
import io.quarkus.hibernate.orm.deployment.JpaModelPersistenceUnitContributionBuildItem;
import io.quarkus.hibernate.orm.deployment.PersistenceUnitDescriptorBuildItem;
import io.quarkus.hibernate.orm.deployment.spi.AdditionalJpaModelBuildItem;
import io.quarkus.hibernate.orm.runtime.recording.RecordedConfig;
import java.util.List;
import java.util.Set;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.capture.PersistenceUnit;
import org.eeoutbox.quarkus.internal.Unsupported;

/** Makes the outbox a part of the default persistence unit. */
public class PersistenceSteps {

    /** For Quarkus. */
    public PersistenceSteps() {}

    /** Without "no-file", Quarkus would add the application's orm.xml a second time. */
    @BuildStep
    JpaModelPersistenceUnitContributionBuildItem mapping() {
        return new JpaModelPersistenceUnitContributionBuildItem(
                DEFAULT_PERSISTENCE_UNIT_NAME, null, List.of(), List.of(PersistenceUnit.MAPPING_FILE, "no-file"));
    }

    /** For a unit that lists its packages. */
    @BuildStep
    AdditionalJpaModelBuildItem entity() {
        return new AdditionalJpaModelBuildItem(EventRow.class.getName(), Set.of(DEFAULT_PERSISTENCE_UNIT_NAME));
    }

    @BuildStep(onlyIfNot = IsProduction.class)
    RunTimeConfigurationDefaultBuildItem createTablesInDevelopmentAndTests() {
        return new RunTimeConfigurationDefaultBuildItem(Setting.SCHEMA.key(), "create");
    }

    /** Fails the build if the default unit cannot serve. */
    static String dataSourceOf(List<PersistenceUnitDescriptorBuildItem> units) {
        RecordedConfig unit = units.stream()
                .filter(each ->
                        each.getPersistenceUnitName().equals(DEFAULT_PERSISTENCE_UNIT_NAME) && !each.isReactive())
                .findFirst()
                .orElseThrow(
                        () -> Unsupported.feature(
                                "an application without the default persistence unit",
                                "Add a JDBC driver's extension, and configure that unit in application.properties instead of persistence.xml."))
                .getConfig();
        if (!String.valueOf(unit.getMultiTenancyStrategy()).equals("NONE")) {
            throw Unsupported.feature("tenants", "Remove 'quarkus.hibernate-orm.multitenant'.");
        }
        return unit.getDataSource().orElse(DataSourceUtil.DEFAULT_DATASOURCE_NAME);
    }
}
