package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.Test;

class WildFlyIT extends ShopContract {
    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        return Servers.wildFly(WildFly.in(directory), directory, applications, "");
    }

    @Override
    boolean isHibernate() {
        return true;
    }

    @Test
    void failureInAPropagatedTransaction() {
        assertThatAPropagatedTransactionRollsBack();
    }
}
