package org.eeoutbox.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackagingTest {
    @ParameterizedTest
    @CsvSource({
        "vfs:/content/shop.war/WEB-INF/lib/outbox-jpa.jar/A.class, false",
        "vfs:/content/shop.ear/web.war/WEB-INF/lib/outbox-jpa.jar/A.class, true",
        "vfs:/content/shop.ear/lib/outbox-jpa.jar/A.class, true",
        "jar:file:/domain1/applications/shop/WEB-INF/lib/outbox-jpa.jar!/A.class, false",
        "jar:file:/domain1/applications/shop/web_war/WEB-INF/lib/outbox-jpa.jar!/A.class, true",
        "jar:file:/domain1/applications/shop/lib/outbox-jpa.jar!/A.class, true",
        "jar:file:/home/j.earl/applications/shop/WEB-INF/lib/outbox-jpa.jar!/A.class, false"
    })
    void theLocationOfAClassShowsTheKindOfArchive(String url, boolean inEar) {
        assertThat(Packaging.isInEar(url)).isEqualTo(inEar);
    }
}
