package org.eeoutbox.relay.delivery.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.DescribedConsumer.InboxUse;
import org.eeoutbox.internal.report.DescribedConsumer.Source;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Who is owed a copy of a broker's event of the type {@code a} and the subtype {@code X}. A consumer is written as its name, its
 * types and perhaps its method, and a semicolon separates the other nodes.
 */
class ChannelNodesTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    the same release        | bill:a       | bill:a                    | ''       | ''   | bill
                    a new consumer          | bill:a       | bill:a mail:a             | mail     | ''   | bill mail
                    on two nodes            | bill:b       | mail:a; mail:a bill:b     | mail     | ''   | bill mail
                    of any type             | bill:a       | bill:a mail:              | mail     | ''   | bill mail
                    of another type         | bill:a       | bill:a mail:b             | ''       | mail | bill mail
                    of this subtype         | bill:a       | bill:a mail:a/X           | mail     | ''   | bill mail
                    of another subtype      | bill:a       | bill:a mail:a/Y           | ''       | mail | bill mail
                    a further method        | bill:b       | bill:a,b                  | bill     | ''   | bill
                    a replacement           | bill:a       | pay:a                     | pay      | ''   | bill pay
                    a moved method          | bill:a,b:M   | bill:b pay:a:M            | ''       | ''   | bill pay
                    a rename                | bill:a:M     | pay:a:M mail:a            | mail     | ''   | bill mail pay
                    two for one             | bill:a       | pay:a mail:a              | pay mail | ''   | bill mail pay
                    a rename between others | log:b        | pay:a:M; bill:a:M         | pay      | ''   | bill pay
                    two other nodes         | log:b        | pay:a; bill:a             | pay bill | ''   | bill pay
                    both names on one node  | log:b        | pay:a:M; bill:a:M pay:a:M | pay bill | ''   | bill pay
                    an unrelated removal    | bill:a log:b | bill:a mail:a             | mail     | ''   | bill mail
                    """)
    void decides(
            String situation, String own, String others, String toProcess, String toKeepSequence, String satisfied) {
        ChannelNodes.Owed owed = nodes(own, others).owed("a", List.of("X"));

        assertThat(names(owed.toProcess())).as(situation).isEqualTo(toProcess);
        assertThat(names(owed.toKeepSequence())).isEqualTo(toKeepSequence);
        assertThat(String.join(" ", new TreeSet<>(owed.satisfied()))).isEqualTo(satisfied);
        assertThat(owed.hasCopies()).isEqualTo(!(toProcess + toKeepSequence).isEmpty());
    }

    @Test
    void anEventWithoutATypeIsLeftToEachConsumer() {
        assertThat(names(nodes("bill:a", "bill:a mail:b").owed("", List.of()).toProcess()))
                .isEqualTo("mail");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    bill:a:M      | bill:a:N              | false | ''
                    bill:a        | bill:a mail:a         | true  | ''
                    bill:a mail:a | bill:a                | true  | mail
                    bill:a,b      | bill:a                | true  | bill
                    bill:a mail:a | bill:a; bill:a mail:a | true  | ''
                    """)
    void onlyTheLastNodeWithAConsumerHasToDeliverItsCopies(String own, String others, boolean differ, String onlyHere) {
        assertThat(nodes(own, others).differ()).isEqualTo(differ);
        assertThat(names(nodes(own, others).onlyHere())).isEqualTo(onlyHere);
    }

    private static ChannelNodes nodes(String own, String others) {
        return new ChannelNodes(
                node(own),
                Stream.of(others.split("; "))
                        .map(other -> new ChannelNodes.Release(node(other), /* independent= */ false))
                        .toList());
    }

    static List<DescribedConsumer> node(String consumers) {
        return Stream.of(consumers.split(" ")).map(ChannelNodesTest::consumer).toList();
    }

    private static DescribedConsumer consumer(String text) {
        String[] parts = text.split(":", -1);
        Set<TakenType> types = Stream.of(parts[1].split(","))
                .map(type -> (type + "/").split("/", -1))
                .map(type -> new TakenType(type[0], type[1]))
                .collect(Collectors.toSet());
        return new DescribedConsumer(
                new Source("orders", "shop", true),
                parts[0],
                new InboxUse(true, false),
                Set.of(parts.length > 2 ? parts[2] : parts[0]),
                types);
    }

    private static String names(List<DescribedConsumer> consumers) {
        return consumers.stream().map(DescribedConsumer::name).collect(Collectors.joining(" "));
    }
}
