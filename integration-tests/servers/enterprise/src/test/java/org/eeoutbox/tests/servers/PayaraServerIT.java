package org.eeoutbox.tests.servers;

import java.io.IOException;
import org.eeoutbox.lab.GlassFishDomain;

class PayaraServerIT extends DomainContract {
    @Override
    GlassFishDomain install() throws IOException {
        return GlassFishDomain.payaraServer(directory);
    }
}
