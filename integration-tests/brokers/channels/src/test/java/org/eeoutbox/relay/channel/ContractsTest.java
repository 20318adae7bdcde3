package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.testing.broker.BrokerContract;
import org.junit.jupiter.api.Test;

class ContractsTest {

    /** A binding that we ship has a contract with a real broker behind it, or the build fails. Two modules run their own. */
    @Test
    void everyKindOfConnectorHasAContract() {
        assertThat(ChannelReader.bindings())
                .filteredOn(binding -> binding.getClass().getName().matches("org.eeoutbox.(?!jms|rabbitmq).*"))
                .isNotEmpty()
                .allSatisfy(binding -> {
                    String name = binding.getClass().getSimpleName().replace("Binding", "ChannelIT");
                    Class<?> contract = Class.forName(getClass().getPackageName() + "." + name);
                    assertThat(contract).isAssignableTo(BrokerContract.class);
                });
    }

    @Test
    void everyMessagingClassThatTheRelayNamesInAStringExists() throws IOException {
        Pattern name = Pattern.compile("\"((?:org\\.apache|io\\.smallrye|io\\.vertx|jakarta)[a-z.]+[A-Z]\\w+)\"");
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../../../outbox-ejb-relay/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                name.matcher(Files.readString(file)).results().forEach(match -> names.add(match.group(1)));
            }
        }
        assertThat(names)
                .isNotEmpty()
                .allSatisfy(each -> assertThat(Class.forName(each).getName()).isEqualTo(each));
    }
}
