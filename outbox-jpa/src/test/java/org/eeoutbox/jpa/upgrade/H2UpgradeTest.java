package org.eeoutbox.jpa.upgrade;

import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
class H2UpgradeTest extends UpgradeContract {

    H2UpgradeTest() {
        super("h2");
    }

    /** It lives as long as the contract's own connection. */
    @Override
    DataSource emptyDatabase() {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID());
        return source;
    }
}
