package org.eeoutbox.tests.ordinary;

import org.eeoutbox.tests.ordinary.QuarkusProject.Lts;
import org.jspecify.annotations.NullMarked;

@NullMarked
class QuarkusPreviousLocalIT extends QuarkusLocalIT {

    @Override
    Lts quarkus() {
        return Lts.PREVIOUS;
    }
}
