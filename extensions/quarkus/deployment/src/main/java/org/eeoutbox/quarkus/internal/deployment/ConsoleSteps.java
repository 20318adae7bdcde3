package org.eeoutbox.quarkus.internal.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.IsLocalDevelopment;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.quarkus.devui.spi.page.CardPageBuildItem;
import io.quarkus.devui.spi.page.Page;
import io.quarkus.undertow.deployment.FilterBuildItem;
import io.quarkus.undertow.deployment.ServletContextPathBuildItem;
import jakarta.servlet.DispatcherType;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.quarkus.internal.DevLoginFilter;
import org.eeoutbox.quarkus.internal.LoginRedirectFilter;
import org.eeoutbox.quarkus.internal.MissingLoginFilter;

/** Serves outbox-console, if the application has it. Undertow finds the servlet in the console's web fragment. */
public class ConsoleSteps {

    /** The name of the artifact, of the servlet, and of its path. */
    private static final String CONSOLE = "outbox-console";

    /** For Quarkus. */
    public ConsoleSteps() {}

    static boolean hasConsole(CurateOutcomeBuildItem application) {
        return application.getApplicationModel().getRuntimeDependencies().stream()
                .anyMatch(each -> each.getGroupId().equals("org.eeoutbox")
                        && each.getArtifactId().equals(CONSOLE));
    }

    @BuildStep
    void servlet(
            CurateOutcomeBuildItem application,
            Capabilities capabilities,
            BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<FilterBuildItem> filters) {
        if (hasConsole(application)) {
            beans.produce(AdditionalBeanBuildItem.unremovableOf("org.eeoutbox.console.ConsoleServlet"));
            if (capabilities.isMissing(Capability.SECURITY)) {
                filters.produce(filter(MissingLoginFilter.class));
            } else {
                filters.produce(filter(LoginRedirectFilter.class));
            }
        }
    }

    /** The launch mode decides, and not the profile, which a packaged application could choose. Remote dev mode stays closed. */
    @BuildStep(onlyIf = IsLocalDevelopment.class)
    void devMode(
            CurateOutcomeBuildItem application,
            Optional<ServletContextPathBuildItem> context,
            BuildProducer<FilterBuildItem> filters,
            BuildProducer<CardPageBuildItem> cards) {
        if (hasConsole(application)) {
            filters.produce(filter(DevLoginFilter.class));
            String root = ConfigProvider.getConfig()
                    .getOptionalValue("quarkus.http.root-path", String.class)
                    .orElse("");
            String path = String.join("/", "", root, context.orElseThrow().getServletContextPath(), CONSOLE, "")
                    .replaceAll("/+", "/");
            CardPageBuildItem card = new CardPageBuildItem();
            // The console forbids frames.
            card.addPage(Page.externalPageBuilder("Console")
                    .url(path, path)
                    .doNotEmbed()
                    .icon("font-awesome-solid:inbox"));
            cards.produce(card);
        }
    }

    private static FilterBuildItem filter(Class<?> type) {
        return FilterBuildItem.builder(type.getName(), type.getName())
                .addFilterServletNameMapping(CONSOLE, DispatcherType.REQUEST)
                .build();
    }
}
