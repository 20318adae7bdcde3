package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.ScratchSchema;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
class UrlOutboxStoreIT extends JdbcOutboxStoreContract {

    @RegisterExtension
    static final ScratchSchema SCRATCH = new ScratchSchema();

    @Override
    DataSource dataSource() {
        return SCRATCH.dataSource();
    }

    @Override
    void dropClaimIndex() throws SQLException {
        if (List.of("mariadb", "mysql").contains(SCRATCH.dialect())) {
            execute("DROP INDEX outbox_event_claim ON outbox_event");
        } else {
            super.dropClaimIndex();
        }
    }

    @Override
    List<String> secondVersion() {
        if (SCRATCH.dialect().equals("postgresql")) {
            return List.of("TABLE outbox_inbox_sequence", "INDEX outbox_published_default_at");
        }
        return super.secondVersion();
    }
}
