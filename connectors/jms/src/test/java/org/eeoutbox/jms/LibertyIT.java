package org.eeoutbox.jms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.OpenLiberty;

class LibertyIT extends ServerContract {
    @Override
    String transactions() {
        return "local";
    }

    @Override
    AppServer start(Path directory, Path war) throws IOException {
        String serverXml = Files.readString(RESOURCES.resolve("server.xml"));
        return OpenLiberty.in(directory)
                .serverXml(
                        hasReactiveMessaging() ? serverXml : serverXml.replaceAll("<feature>mpReactiveMessaging.*", ""))
                .file("h2.jar", Classpath.jar("org.h2.Driver"))
                .deploy(war)
                .start();
    }
}
