package org.eeoutbox.kafka;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SharedKafkaLogin;
import org.eeoutbox.internal.host.ApplicationLoader;

/** The advice that producers and consumers give when they cannot connect. */
final class ConnectionAdvice {

    private static final String SHARED_LOGIN =
            " The channel takes its login and TLS from 'kafka.*'. If those keys are for another client, set '"
                    + Setting.KAFKA_SHARED_LOGIN.key() + "=false'.";

    private ConnectionAdvice() {}

    /** What to append to an outgoing channel's connection errors; empty unless it takes the shared login. */
    static String forOutgoingLogin(String channel) {
        return SharedKafkaLogin.appliesToOutgoing(application(), channel) ? SHARED_LOGIN : "";
    }

    /** What to append to an incoming channel's connection errors; empty unless it takes the shared login. */
    static String forIncomingLogin(String channel) {
        return SharedKafkaLogin.appliesToIncoming(application(), channel) ? SHARED_LOGIN : "";
    }

    private static Config application() {
        return ConfigProvider.getConfig(ApplicationLoader.of(ConnectionAdvice.class));
    }

    /** The addresses that Kafka advertises for the leaders of these partitions. */
    static Set<String> leaders(Collection<PartitionInfo> partitions) {
        Set<String> addresses = new TreeSet<>();
        for (PartitionInfo partition : partitions) {
            Node leader = partition.leader();
            if (leader != null && !leader.isEmpty()) {
                addresses.add(leader.host() + ":" + leader.port());
            }
        }
        return addresses;
    }

    /** What to append to a timeout that came after the bootstrap servers had named these addresses; empty if there are none. */
    static String forAdvertised(Set<String> addresses) {
        return addresses.isEmpty()
                ? ""
                : " Kafka advertises " + String.join(", ", addresses)
                        + ". If it is running but this node cannot connect there, correct the broker's 'advertised.listeners'.";
    }
}
