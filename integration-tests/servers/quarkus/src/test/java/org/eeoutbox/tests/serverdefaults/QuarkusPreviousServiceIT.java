package org.eeoutbox.tests.serverdefaults;

import org.eeoutbox.tests.serverdefaults.QuarkusProject.Lts;
import org.jspecify.annotations.NullMarked;

@NullMarked
class QuarkusPreviousServiceIT extends QuarkusServiceIT {

    @Override
    Lts quarkus() {
        return Lts.PREVIOUS;
    }
}
