package org.eeoutbox.jpa.capture;

import javax.sql.DataSource;
import org.eeoutbox.jpa.ScratchSchema;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
@Tag("full")
class UrlScheduleIT extends ScheduleContract {

    @RegisterExtension
    static final ScratchSchema SCRATCH = new ScratchSchema();

    @Override
    DataSource owner() {
        return SCRATCH.dataSource();
    }

    @Override
    DataSource as(String role) {
        return SCRATCH.dataSource();
    }
}
