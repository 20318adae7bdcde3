package org.eeoutbox.tests.connection;

import java.sql.SQLException;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.connection.Work.Action;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;

/** Without XA, where a call can commit on every database. */
@ArquillianTest
class ConnectionIT extends ConnectionContract {

    @Deployment
    static WebArchive war() throws SQLException {
        return StepsWar.on(Server.current().dataSource());
    }

    @Test
    void aSlowCallThatHasCommittedKeepsItsLaterWrites() throws Exception {
        assertASlowCallThatHasCommittedKeepsItsLaterWrites();
    }

    @Test
    @DisabledIf("org.eeoutbox.tests.TestDatabase#isPostgreSql")
    void aCallWithoutTheInboxMayCommit() throws Exception {
        assertOneEffectWithoutTheInbox(Action.PROCEDURE);
        assertOneEffectWithoutTheInbox(Action.DDL);
        assertOneEffectWithoutTheInbox(Action.CAUGHT_DUPLICATE_AND_PROCEDURE);
    }
}
