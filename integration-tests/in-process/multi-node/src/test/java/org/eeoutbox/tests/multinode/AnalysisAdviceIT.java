package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The doctor advises a relay's user who may not analyze the tables, and exits with 0, on each version of PostgreSQL. */
@NullMarked
class AnalysisAdviceIT extends Releases {

    private static final String DOCTOR = "outboxctl doctor --user shop --role application,relay";

    @Override
    DatabaseServer startServer() {
        return Postgres.start();
    }

    @Test
    void theAdviceNamesWhatHelpsOnThisVersion() throws IOException, InterruptedException, SQLException {
        RelayRights.ofRelease12(database);
        boolean grantable = RelayRights.canBeGranted(database);

        assertThat(paste(DOCTOR))
                .contains(grantable ? "MAINTAIN on outbox_waiting" : "autovacuum_naptime")
                .doesNotContain(grantable ? "autovacuum_naptime" : "MAINTAIN");
        assertThat(paste("outboxctl doctor").contains("The role outbox_relay lacks MAINTAIN"))
                .isEqualTo(grantable);

        RelayRights.toAnalyze(database);
        assertThat(paste(DOCTOR)).doesNotContain("MAINTAIN", "autovacuum_naptime");
    }
}
