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
        "wsjar:file:/workarea/manager_0/.cache/WEB-INF/lib/outbox-jpa.jar!/A.class, false",
        "wsjar:file:/workarea/manager_0/.cache/.cache/web.war/WEB-INF/lib/outbox-jpa.jar!/A.class, true",
        "wsjar:file:/workarea/manager_0/.cache/lib/outbox-jpa.jar!/org/eeoutbox/jpa/A.class, true",
        "wsjar:file:/usr/servers/shop/apps/expanded/shop.war/WEB-INF/lib/outbox-jpa.jar!/A.class, false",
        "wsjar:file:/home/ann/.m2/repository/org/eeoutbox/outbox-jpa/1/outbox-jpa-1.jar!/A.class, false",
        "jar:file:/home/j.earl/applications/shop/WEB-INF/lib/outbox-jpa.jar!/A.class, false"
    })
    void theLocationOfAClassShowsTheKindOfArchive(String url, boolean inEar) {
        assertThat(Packaging.isInEar(url)).isEqualTo(inEar);
    }
}
