package org.eeoutbox.relay.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.Stateless;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Vetoed;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The beans here are EJBs, so that the Weld containers of other tests do not discover them. */
class UndiscoveredConsumersTest {

    static class Base {
        @Incoming("orders")
        void on(String event) {}
    }

    @Stateless
    static class Scoped extends Base {}

    static class Unscoped {
        @Incoming("orders")
        void on(String event) {}
    }

    @Stateless
    static class WithoutInject {
        WithoutInject(Scoped other) {}

        @Incoming("orders")
        void on(String event) {}
    }

    @Vetoed
    static class Retired {
        @Incoming("orders")
        void on(String event) {}
    }

    @Alternative
    static class NotSelected {
        @Incoming("orders")
        void on(String event) {}
    }

    @Stateless
    static class VetoedByAnExtension {
        @Incoming("orders")
        void on(String event) {}
    }

    abstract static class Template {
        @Incoming("orders")
        void on(String event) {}
    }

    abstract static class Refinement extends Template {}

    static class UnscopedHeir extends Refinement {
        Template anonymous() {
            return new Template() {};
        }
    }

    @Test
    void onlyClassesThatAreNoBeansByMistakeAreNamed() throws NoSuchMethodException {
        UndiscoveredConsumers consumers = new UndiscoveredConsumers();
        consumers.add(Scoped.class, Base.class.getDeclaredMethod("on", String.class));

        Map<String, String> named = consumers.problems().stream()
                .filter(problem -> problem.contains(getClass().getName()))
                .collect(Collectors.toMap(problem -> problem.split(" ", -1)[2], problem -> problem));

        assertThat(named)
                .containsOnlyKeys(
                        Unscoped.class.getName(), WithoutInject.class.getName(), UnscopedHeir.class.getName());
        assertThat(named.get(Unscoped.class.getName())).contains("Add @ApplicationScoped", "@Vetoed");
        assertThat(named.get(WithoutInject.class.getName())).contains("Add @Inject");
    }

    @Test
    void aFolderInsideAnArchiveIsRead(@TempDir Path directory) throws IOException {
        Path war = directory.resolve("my shop.war");
        try (FileSystem files = FileSystems.newFileSystem(war, Map.of("create", "true"))) {
            Path folder = Files.createDirectories(files.getPath("WEB-INF/classes/shop"));
            Files.writeString(folder.resolve("Mailer.class"), "a marker");
            Files.writeString(folder.resolve("Order.class"), "none");
        }

        assertThat(new ArchiveClasses(Scoped.class.getClassLoader(), "wsjar:" + war.toUri() + "!/WEB-INF/classes/")
                        .containing("marker"))
                .containsExactly("shop.Mailer");
    }
}
