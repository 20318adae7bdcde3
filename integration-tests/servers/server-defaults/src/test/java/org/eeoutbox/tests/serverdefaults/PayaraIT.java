package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.junit.jupiter.api.Test;

class PayaraIT extends ShopContract {
    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        return Servers.payara(directory, applications);
    }

    @Override
    boolean isHibernate() {
        return false;
    }

    @Test
    void failureInAPropagatedTransaction() {
        assertThatAPropagatedTransactionRollsBack();
    }
}
