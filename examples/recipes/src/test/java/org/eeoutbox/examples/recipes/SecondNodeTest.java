package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Test;

/** An enum's hash codes, and so the order of a set of them, differ between class loaders as they do between nodes. */
@OutboxTest
class SecondNodeTest {

    public enum Extra {
        GIFT_WRAP,
        EXPRESS,
        INSURED,
        SIGNATURE,
        FRAGILE,
        COOLED,
        WEEKEND,
        ASSEMBLY
    }

    public record NewOrder(Set<Extra> extras) {}

    private static final String BODY = """
            {"extras":["GIFT_WRAP","EXPRESS","INSURED","SIGNATURE","FRAGILE","COOLED","WEEKEND","ASSEMBLY"]}""";

    @Inject
    IdempotentRequests requests;

    @Resource
    DataSource database;

    @Test
    void theSameBytesGetTheFirstResponseOnANodeThatOrdersASetDifferently() throws Exception {
        String first = post(NewOrder.class);

        URL[] classes = {NewOrder.class.getProtectionDomain().getCodeSource().getLocation()};
        for (int node = 0; node < 3; node++) {
            try (URLClassLoader loader = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
                assertThat(post(loader.loadClass(NewOrder.class.getName()))).isEqualTo(first);
            }
        }
        assertThat(Rows.of(database, "SELECT body FROM stored_response")).containsExactly(first);
    }

    private String post(Class<?> type) {
        Object order = IdempotentRequests.parse(BODY, type);
        return requests.once(() -> "alice", "k", "POST orders", BODY, () -> order);
    }
}
