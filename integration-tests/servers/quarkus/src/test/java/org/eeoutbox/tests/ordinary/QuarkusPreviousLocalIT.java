package org.eeoutbox.tests.ordinary;

import org.eeoutbox.tests.ordinary.QuarkusProject.Lts;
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
