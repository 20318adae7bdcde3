package org.eeoutbox.jpa.upgrade;

import javax.sql.DataSource;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("guards-only")
class PostgreSqlUpgradeIT extends UpgradeContract {

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.startPooled();

    PostgreSqlUpgradeIT() {
        super("postgresql");
    }

    @Override
    DataSource emptyDatabase() {
        SERVER.reset();
        return SERVER.owner();
    }

    @Override
    DataSource as(String... roles) {
        return SERVER.as(roles);
    }

    /** The dated partitions belong to the relay's user, who has created them. */
    @Override
    void grantRoles() {
        super.grantRoles();
        String dated = "SELECT tablename FROM pg_tables WHERE tablename ~ '^outbox_published_p[0-9]'";
        for (String partition : DatabaseServer.strings(SERVER.superuser(), dated)) {
            DatabaseServer.execute(SERVER.superuser(), "ALTER TABLE " + partition + " OWNER TO user_relay");
        }
    }
}
