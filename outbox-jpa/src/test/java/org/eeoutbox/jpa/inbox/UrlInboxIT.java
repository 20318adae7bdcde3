package org.eeoutbox.jpa.inbox;

import javax.sql.DataSource;
import org.eeoutbox.jpa.ScratchSchema;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
@Tag("full")
class UrlInboxIT extends InboxContract {

    @RegisterExtension
    static final ScratchSchema SCRATCH = new ScratchSchema();

    @Override
    DataSource dataSource() {
        return SCRATCH.dataSource();
    }
}
