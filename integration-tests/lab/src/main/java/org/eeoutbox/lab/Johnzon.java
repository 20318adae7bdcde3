package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Apache Johnzon. It is no test dependency, since it would become the JSON provider of every test in the module. */
@NullMarked
public final class Johnzon {

    private Johnzon() {}

    /** The jars of its JSON-B and JSON-P providers, downloaded if they are missing. */
    public static List<Path> jars() throws IOException {
        List<Path> jars = new ArrayList<>();
        for (String part : List.of("core", "mapper", "jsonb")) {
            jars.add(Maven.ofThisBuild().resolve("org.apache.johnzon:johnzon-" + part + ":2.0.1:jar"));
        }
        return jars;
    }
}
