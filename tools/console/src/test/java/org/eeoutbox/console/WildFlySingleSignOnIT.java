package org.eeoutbox.console;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;

@NullMarked
class WildFlySingleSignOnIT extends SingleSignOnContract {

    @Override
    List<LoginWar> logins() {
        return List.of(LoginWar.values());
    }

    @Override
    AppServer start(Path directory, List<Path> wars) throws IOException {
        WildFly server = WildFly.in(directory)
                .runShell(Manual.CONSOLE.block("add-user.sh"))
                .cli(Manual.CONSOLE.block("integrated-jaspi"));
        for (Path war : wars) {
            server.deploy(war);
        }
        return server.start();
    }
}
