package org.eeoutbox.console;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;

/** Needs no browser. One login loses the query and hides the request from the console, and the other repeats a POST. */
@NullMarked
@Tag("smoke")
class PayaraSingleSignOnSmokeIT extends PayaraSingleSignOnIT {

    @Override
    List<LoginWar> logins() {
        return List.of(LoginWar.OPENID_WITH_CONSTRAINT, LoginWar.FORM);
    }

    @Override
    Visitor visitor() {
        return new HttpVisitor();
    }
}
