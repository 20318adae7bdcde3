package org.eeoutbox.bench.modulith;

import java.io.IOException;
import java.util.Map;
import org.eeoutbox.bench.peers.PeerMain;
import org.eeoutbox.bench.peers.Target;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

/** A Spring Boot application that publishes its events to Kafka, or to a listener. */
@SpringBootApplication(proxyBeanMethods = false)
public class ModulithMain {

    /**
     * Runs until the JVM is told to end.
     *
     * @param args as those of {@link PeerMain#main}
     * @throws IOException if nobody can reach it
     */
    public static void main(String[] args) throws IOException {
        Target target = Target.of(args);
        boolean listening = args[0].equals(Billing.PROFILE);
        ApplicationContext context = new SpringApplicationBuilder(ModulithMain.class)
                .profiles(args[0])
                .web(WebApplicationType.NONE)
                .properties(Map.of(
                        "bench.topic", target.topic(),
                        "spring.datasource.url", target.url(),
                        "spring.datasource.username", Target.USER,
                        // Eight threads write, and as many send.
                        "spring.datasource.hikari.maximum-pool-size", "18",
                        "spring.kafka.bootstrap-servers", target.brokers(),
                        "spring.kafka.producer.batch-size", "131072",
                        "spring.kafka.producer.properties.linger.ms", "0",
                        "spring.modulith.events.jdbc.schema-initialization.enabled", "true",
                        "logging.level.root", "warn"))
                .run();
        PeerMain.serve(listening ? Modulith.listening(context) : Modulith.externalizing(context), args);
    }
}
