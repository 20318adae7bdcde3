package org.eeoutbox.tests.quickstart;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.GlassFishEmbedded;
import org.eeoutbox.lab.JdbcResource;
import org.jspecify.annotations.NullMarked;

@NullMarked
class GlassFishSecondDataSourceIT extends SecondDataSourceIT {
    @Override
    AppServer startServer(Path directory, Path war, Path driver, List<JdbcResource> resources) throws IOException {
        GlassFishEmbedded glassFish =
                GlassFishEmbedded.in(directory).library(driver).library(Classpath.jar("org.h2.Driver"));
        resources.forEach(glassFish::jdbcResource);
        return glassFish.deploy(war).start();
    }
}
