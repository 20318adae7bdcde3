package org.eeoutbox.bench.namastack;

import java.io.IOException;
import java.util.Map;
import org.eeoutbox.bench.peers.PeerMain;
import org.eeoutbox.bench.peers.Target;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

/** A Spring Boot application whose outbox calls {@link NamastackBilling}. */
@SpringBootApplication(proxyBeanMethods = false)
public class NamastackMain {

    /**
     * Runs until the JVM is told to end.
     *
     * @param args as those of {@link PeerMain#main}
     * @throws IOException if the port is taken
     */
    public static void main(String[] args) throws IOException {
        Target target = Target.of(args);
        ApplicationContext context = new SpringApplicationBuilder(NamastackMain.class)
                .web(WebApplicationType.NONE)
                .properties(Map.of(
                        "spring.datasource.url", target.url(),
                        "spring.datasource.username", Target.USER,
                        "spring.datasource.hikari.maximum-pool-size", "18",
                        // From its tuning guide. The defaults take ten keys every two seconds.
                        "namastack.outbox.polling.batch-size", "800",
                        "namastack.outbox.polling.fixed.interval", "25ms",
                        // As many threads as the others have. The pool never grows beyond its core size.
                        "namastack.outbox.processing.executor-core-pool-size", "8",
                        "logging.level.root", "warn"))
                .run();
        PeerMain.serve(new Namastack(context), args);
    }
}
