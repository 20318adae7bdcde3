package org.eeoutbox.jpa.capture;

import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MySqlServer;

class MySqlRouteIT extends MariaDbRouteIT {

    @Override
    InnoDbServer database() {
        return MySqlServer.start();
    }
}
