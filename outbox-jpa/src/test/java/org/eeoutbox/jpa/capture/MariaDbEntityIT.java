package org.eeoutbox.jpa.capture;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.eeoutbox.jpa.MariaDbServer;

class MariaDbEntityIT extends InnoDbEntityContract {

    MariaDbEntityIT() {
        super(MariaDbServer.start());
    }

    /** Without a Calendar, which EclipseLink never passes, the driver moves a time out of the JVM zone's gap. */
    @Override
    Instant asRead(Provider provider, Instant time) {
        return provider == Provider.HIBERNATE
                ? time
                : time.atZone(ZoneOffset.UTC)
                        .withZoneSameLocal(ZoneId.systemDefault())
                        .withZoneSameLocal(ZoneOffset.UTC)
                        .toInstant();
    }
}
