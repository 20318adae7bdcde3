package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

class ConfigApiTest {

    @Test
    void aServerWithoutTheApiIsToldWhatToEnable() throws Exception {
        URL[] outboxAlone = {
            ConfigApi.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (URLClassLoader loader = new URLClassLoader(outboxAlone, ClassLoader.getPlatformClassLoader())) {
            Method require = loader.loadClass(ConfigApi.class.getName()).getMethod("require");

            assertThatThrownBy(() -> require.invoke(null))
                    .cause()
                    .hasMessageContainingAll("mpConfig-3.1", "io.smallrye.config:smallrye-config-core");
        }
        assertThatNoException().isThrownBy(ConfigApi::require);
    }

    @Test
    void aBundledApiIsNoImplementation() throws Exception {
        URL[] withApi = {
            ConfigApi.class.getProtectionDomain().getCodeSource().getLocation(),
            Config.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (URLClassLoader loader = new URLClassLoader(withApi, ClassLoader.getPlatformClassLoader())) {
            Method require = loader.loadClass(ConfigApi.class.getName()).getMethod("require");

            assertThatThrownBy(() -> require.invoke(null))
                    .rootCause()
                    .hasMessageContainingAll("mpConfig-3.1", "io.smallrye.config:smallrye-config-core", "'provided'");
        }
    }
}
