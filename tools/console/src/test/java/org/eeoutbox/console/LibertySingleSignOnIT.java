package org.eeoutbox.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.OpenLiberty;
import org.jspecify.annotations.NullMarked;

@NullMarked
class LibertySingleSignOnIT extends SingleSignOnContract {

    /** Without one, Liberty's OpenID Connect client does not start, even for a provider without TLS. */
    private static final String KEY_STORE = "<keyStore id='defaultKeyStore' password='test-password'/>";

    @Override
    List<LoginWar> logins() {
        return List.of(LoginWar.OPENID, LoginWar.OPENID_WITH_CONSTRAINT, LoginWar.FORM, LoginWar.SERVLET_FORM);
    }

    /** Liberty fails to restore an empty parameter (OriginalResourceRequest), and answers 403 before the console runs. */
    @Override
    List<LoginWar> loginsThatTakeEmptyParameters() {
        return logins().stream()
                .filter(login -> login != LoginWar.OPENID_WITH_CONSTRAINT)
                .toList();
    }

    /** Liberty's OpenID Connect rejects such a request with CWWKS2409E, even without a constraint. */
    @Override
    List<LoginWar> loginsThatPassStateToTheConsole() {
        return List.of(LoginWar.FORM);
    }

    @Override
    AppServer start(Path directory, List<Path> wars) throws IOException {
        OpenLiberty server = OpenLiberty.in(directory)
                .serverXml(Files.readString(ShopWar.EXAMPLE.resolve("server.xml"))
                        .replace("</server>", Manual.CONSOLE.block("<basicRegistry>") + KEY_STORE + "</server>"))
                .file("h2.jar", Classpath.jar("org.h2.Driver"));
        for (Path war : wars) {
            server.deploy(war);
        }
        return server.start();
    }
}
