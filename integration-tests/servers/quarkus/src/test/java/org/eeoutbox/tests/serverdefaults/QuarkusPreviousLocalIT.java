package org.eeoutbox.tests.serverdefaults;

import org.eeoutbox.tests.serverdefaults.QuarkusProject.Lts;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;

@NullMarked
@Tag("full")
class QuarkusPreviousLocalIT extends QuarkusLocalIT {

    @Override
    Lts quarkus() {
        return Lts.PREVIOUS;
    }
}
