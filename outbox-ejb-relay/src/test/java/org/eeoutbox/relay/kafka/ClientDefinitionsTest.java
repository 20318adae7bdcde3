package org.eeoutbox.relay.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eeoutbox.spi.broker.KnownAttributes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientDefinitionsTest {

    public static final class Attributes implements Runnable {
        @Override
        public void run() {
            KnownAttributes known = KafkaAttributes.of("outbox-kafka", Map.of());
            assertThat(known.outgoing()).contains("linger.ms");
            assertThat(known.incoming()).contains("group.id");
        }
    }

    public static final class Linger implements Runnable {
        @Override
        public void run() {
            assertThat(KafkaChannel.defaultLingerMs()).isEqualTo(5);
        }
    }

    /** Kafka initializes its classes once, so each case needs its own copy of them. */
    @ParameterizedTest
    @ValueSource(classes = {Attributes.class, Linger.class})
    void aWarReadsThemWhileTheContextLoaderIsThatOfTheEar(Class<?> firstUse) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader ear = ClassLoader.getPlatformClassLoader();
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        try (URLClassLoader war = new URLClassLoader(classPath.toArray(URL[]::new), ear)) {
            thread.setContextClassLoader(ear);

            ((Runnable) war.loadClass(firstUse.getName()).getConstructor().newInstance()).run();

            assertThat(thread.getContextClassLoader()).isSameAs(ear);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
