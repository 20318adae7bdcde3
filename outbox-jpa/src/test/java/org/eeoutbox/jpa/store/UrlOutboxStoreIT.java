package org.eeoutbox.jpa.store;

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
    List<String> secondVersion() {
        if (SCRATCH.dialect().equals("postgresql")) {
            return List.of("TABLE outbox_inbox_sequence", "INDEX outbox_published_default_at");
        }
        return super.secondVersion();
    }
}
