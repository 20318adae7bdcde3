package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayaraClassLoadingIT {

    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    void aClassLoadsWhileTheJarsAreClosedAndTheirPagesAreStillServed(int version, @TempDir Path directory)
            throws Exception {
        Path pages = War.create(directory.resolve("pages.jar"))
                .withFile("META-INF/resources/page.txt", "from a jar")
                .path();
        Path war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withClass(JarClosingServlet.class)
                .withLibrary(Classpath.jar("org.opentest4j.ValueWrapper"))
                .withLibrary(pages)
                .path();
        PayaraMicroBuilder payara = PayaraMicro.builder().quickStart().deploy(war, "/");
        try (PayaraMicro server = (version == 6 ? payara.version6() : payara).start()) {
            server.awaitReady(server.uri().resolve("/closing"), Duration.ofMinutes(3));

            assertThat(get(server, "/closing")).isEqualTo("ValueWrapper");
            assertThat(get(server, "/page.txt")).isEqualTo("from a jar");
        }
    }

    private static String get(PayaraMicro server, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.uri().resolve(path)).build();
        return Http.client().send(request, BodyHandlers.ofString()).body();
    }
}
