package org.eeoutbox.jms;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;

class WildFlyIT extends ServerContract {
    @Override
    AppServer start(Path directory, Path war) throws IOException {
        String broker = "/subsystem=messaging-activemq/server=default/";
        WildFly server = WildFly.in(directory).configuration("standalone-full.xml");
        if (hasReactiveMessaging()) {
            server.reactiveMessaging();
        }
        QUEUES.forEach(name -> server.cli(broker + "jms-queue=" + name + ":add(entries=[java:/jms/" + name + "])"));
        return server.cli(broker + "jms-topic=news:add(entries=[java:/jms/news])")
                .deploy(war)
                .start();
    }

    @Override
    boolean detectsDuplicates() {
        return true;
    }
}
