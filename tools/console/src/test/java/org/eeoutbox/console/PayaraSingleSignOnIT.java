package org.eeoutbox.console;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.jspecify.annotations.NullMarked;

@NullMarked
class PayaraSingleSignOnIT extends SingleSignOnContract {

    @Override
    List<LoginWar> logins() {
        return List.of(LoginWar.OPENID, LoginWar.OPENID_WITH_CONSTRAINT, LoginWar.FORM);
    }

    @Override
    AppServer start(Path directory, List<Path> wars) throws IOException {
        PayaraMicroBuilder builder = PayaraMicro.builder().quickStart().directory(directory.resolve("payara"));
        wars.forEach(builder::deploy);
        PayaraMicro server = builder.start();
        try {
            for (LoginWar login : logins()) {
                server.awaitReady(server.uri().resolve(login.contextRoot() + "/login.html"), Duration.ofMinutes(6));
            }
        } catch (IllegalStateException e) {
            server.close();
            throw e;
        }
        return server;
    }
}
