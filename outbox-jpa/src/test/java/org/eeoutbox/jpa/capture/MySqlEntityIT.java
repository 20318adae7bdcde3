package org.eeoutbox.jpa.capture;

import org.eeoutbox.jpa.MySqlServer;

class MySqlEntityIT extends InnoDbEntityContract {

    MySqlEntityIT() {
        super(MySqlServer.start());
    }
}
