package org.eeoutbox.bench.cli;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The modules and built files of a checkout, relative to its root. */
@NullMarked
public final class Checkout {

    public static final String APP = "benchmarks/app";
    public static final String PEERS = "benchmarks/peers";
    public static final String QUICKSTART = "integration-tests/servers/quickstart-local";
    public static final String APP_WAR = APP + "/target/bench.war";
    public static final String QUICKSTART_WAR = QUICKSTART + "/target/shop.war";
    public static final String CLASS_PATH = "benchmarks/target/classpath";

    /** The system property with the directory against which the options' paths are resolved. */
    public static final String CALLER = "bench.caller";

    private Checkout() {}

    /** Refuses an option that names a checkout without these files. */
    public static void requireBuilt(String option, @Nullable Path checkout, String... files) {
        for (String file : files) {
            if (checkout != null && !Files.isRegularFile(checkout.resolve(file))) {
                throw new IllegalArgumentException(
                        option + " takes a checkout in which " + file + " is built, not '" + checkout + "'");
            }
        }
    }

    /** The JVM's arguments for running a module's classes with the libraries that Maven has listed in a file beside them. */
    public static List<String> javaArguments(String classPathFile) throws IOException {
        Path file = Path.of(classPathFile);
        return List.of(
                "-Djava.util.logging.config.file=benchmarks/target/classes/bench-logging.properties",
                "-cp",
                file.resolveSibling("classes")
                        + File.pathSeparator
                        + Files.readString(file).strip());
    }
}
