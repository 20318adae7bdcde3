package org.eeoutbox.bench.suite.capture;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Lab;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code bin/bench capture}. */
@Command(name = "capture", header = "The cost of firing events and of the inbox, compared with hand-written code.")
@NullMarked
public final class CaptureCommand implements Subcommand {

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 40;

    @Option(names = "--millis", paramLabel = "N", description = "The time of one measurement (default 300).")
    private int millis = 300;

    @Option(names = "--fsync", paramLabel = "on|off", description = "Turn it off to isolate the CPU cost.")
    private String fsync = "on";

    @Option(names = "--jvm", paramLabel = "OPTION", description = "An option of the server's JVM; repeatable.")
    private List<String> jvm = new ArrayList<>();

    @Override
    public void validate() {
        Subcommand.requireKnown("--fsync", List.of(fsync), List.of("on", "off"));
    }

    @Override
    public List<String> modules() {
        return List.of(Checkout.APP);
    }

    @Override
    public List<String> artifacts() {
        return List.of(Checkout.APP_WAR);
    }

    @Override
    public List<String> jvmOptions() {
        return List.of("-Xmx256m");
    }

    @Override
    public Integer call() throws Exception {
        Capture.measureAllKinds(Lab.Site.of("", Checkout.APP_WAR, jvm), rounds, millis, fsync);
        return 0;
    }
}
