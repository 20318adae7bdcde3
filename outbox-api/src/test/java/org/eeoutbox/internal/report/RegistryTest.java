package org.eeoutbox.internal.report;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.internal.report.ConsumerReport.Calls;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.DescribedConsumer.InboxUse;
import org.eeoutbox.internal.report.DescribedConsumer.Source;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.eeoutbox.internal.report.NodeDirectory.Entry;
import org.eeoutbox.internal.report.Registry.Presence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The table of releases. Nodes are separated by semicolons, the oldest first. A node is its application, which is a source if it begins
 * with a slash, its consumers and its flags. A consumer is {@code [channel@]name[:types[:method]]}; by default it takes the type "a" of
 * "orders" with a method of its own name.
 */
@Tag("guard")
class RegistryTest {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            it runs                               | shop mail                                   |      | RUNNING
            it has not reported yet               | shop mail -unreported                       |      | RUNNING
            it has no description                 | shop mail -undescribed                      |      | RUNNING
            nobody has had it                     | shop bill                                   |      | REMOVED
            its application is stopped            | shop mail -stopped                          |      | DOWN
            it is forgotten                       | shop mail -stopped -unreported              | mail | REMOVED
            a release lacks it                    | shop bill mail -stopped; shop bill          |      | REMOVED
            its release was rolled back           | shop bill; shop bill mail -stopped          |      | REMOVED
            that release has stopped too          | shop bill mail -stopped; shop bill -stopped |      | REMOVED
            an earlier release lacked it          | shop bill -stopped; shop bill mail -stopped |      | DOWN
            it was removed, and has returned      | shop mail -stopped; shop bill -stopped; shop mail -stopped | | DOWN
            a start without it has failed         | shop mail -stopped; shop bill -stopped -unreported | | DOWN
            green lacks it                        | blue mail -stopped; green bill              |      | REMOVED
            another application runs              | /worker mail -stopped; /web bill            |      | DOWN
            another group runs                    | shop mail -stopped; other bill -group       |      | DOWN
            a release has only its other channel  | shop mail pay@bill -stopped; shop pay@bill  |      | REMOVED
            an older node has its other channel   | shop pay@bill; shop mail pay@bill -stopped  |      | DOWN
            another name has its other channel    | shop mail pay@bill -stopped; other pay@bill |      | DOWN
            a namesake shares no channel          | ROOT mail -stopped; ROOT pay@bill           |      | DOWN
            it is kept                            | shop mail -stopped; shop bill               | mail | DOWN
            it is kept, and renamed               | shop mail -stopped; shop post:a:mail        | mail | REMOVED
            it is kept, and nothing describes it  | shop mail -stopped -undescribed; shop bill  | mail | DOWN
            a release has no consumers            | shop mail -stopped; shop -undescribed -publishes | | REMOVED
            a producer shares a broker's tables   | shop mail -stopped -group; shop -undescribed -publishes | | DOWN
            a producer has its other channel      | shop mail -stopped; shop -undescribed       |      | DOWN
            an undescribed release has the others | shop bill mail -stopped; shop bill -undescribed | | REMOVED
            """)
    void presence(String situation, String nodes, String kept, Presence expected) {
        assertThat(registry(nodes, kept).presence("orders@mail")).as(situation).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            running nodes, the newest first | shop bill | shop bill mail; shop print      |      | print; bill mail
            another application is down     | /web bill | /worker mail print -stopped     |      | mail; print
            it has removed one              | /web bill | /worker mail print -stopped; /worker mail -unreported | | mail
            a release is down               | shop bill | shop mail -stopped              |      | ''
            a kept consumer is down         | shop bill | shop mail print -stopped        | mail | mail
            """)
    void owed(String situation, String own, String nodes, String kept, String expected) {
        assertThat(registry(nodes, kept).owed(description(own)).stream()
                        .map(node -> node.consumers().stream()
                                .map(DescribedConsumer::name)
                                .collect(joining(" ")))
                        .collect(joining("; ")))
                .as(situation)
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a class is renamed                | shop post            | shop mail                     |      | post/mail
            it is so without a source         | /shop post           | /shop mail                    |      | post/mail
            a method moves to a new class     | shop mail:a post:b   | shop mail:a,b                 |      | post/mail
            the new one takes any type        | shop post:           | shop mail                     |      | post/mail
            the old one takes any type        | shop post            | shop mail:                    |      | post/mail
            the new one takes a subtype       | shop post:a/X        | shop mail                     |      | post/mail
            they take different subtypes      | shop post:a/X        | shop mail:a/Y                 |      | ''
            they take different types         | shop post:b          | shop mail                     |      | ''
            they have different channels      | shop pay@post        | shop mail                     |      | ''
            they have different groups        | shop post -group     | shop mail                     |      | ''
            this node parks no copies         | shop post -retries   | shop mail                     |      | ''
            the other parks no copies         | shop post            | shop mail -retries            |      | ''
            it replaces one for other events  | shop mail:a post:b   | shop mail:a,b,c print:c       |      | post/mail
            the gone one had other events     | shop post:b bill:b   | shop mail:a bill:b            |      | ''
            a consumer is added               | shop mail post       | shop mail                     |      | ''
            a consumer is removed             | shop mail            | shop mail post                |      | ''
            only the name changes             | shop post:a:mail     | shop mail                     |      | ''
            the old nodes have stopped        | shop post            | shop mail -stopped            |      | ''
            a rollback or a restart           | shop post            | shop post -stopped; shop mail |      | ''
            a web adds one beside its worker  | shop bill post       | shop bill -stopped; shop mail | mail | ''
            the two also share a jar          | shop log bill post   | shop log bill -stopped; shop log mail | mail | ''
            that web has another channel      | shop pay@bill post   | shop pay@bill -stopped; shop mail | mail | ''
            a worker renames a kept consumer  | shop post            | /web bill; shop mail          | mail | post/mail
            a former canary is renamed        | shop bill post       | shop bill -stopped; shop bill mail | mail | post/mail
            another deployment's name         | web post             | worker mail                   |      | ''
            another source                    | /web post            | /worker mail                  |      | ''
            the other could not register      | shop post            | shop mail -unsubscribed       |      | ''
            two applications share a name     | /web mail:a:web      | /worker mail                  |      | mail/mail
            they have run before              | /web mail:a:web      | /web mail -stopped -unreported; /worker mail | | ''
            only its other consumer has run   | /web mail:a:web      | /web bill -stopped; /worker mail | | mail/mail
            they share a jar                  | /web mail            | /worker mail                  |      | ''
            each takes its own type           | /web mail:b:web      | /worker mail                  |      | ''
            each reads in its own group       | /web mail:a:web -group | /worker mail                |      | ''
            a release renames only the method | /shop mail:a:other   | /shop mail                    |      | ''
            """)
    void refusals(String situation, String starting, String nodes, String kept, String expected) {
        assertThat(registry(nodes, kept).clashesOf(description(starting)).stream()
                        .map(clash -> clash.own().name() + "/" + clash.other().name())
                        .collect(joining(" ")))
                .as(situation)
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the same consumers         | shop bill      | shop bill                 |      | ''
            one more there             | shop bill      | shop bill mail            |      | mail PT1H
            one more here              | shop bill mail | shop bill                 |      | mail PT1H
            one more on each side      | web bill       | worker mail               |      | bill PT0S, mail PT0S
            the shorter wait counts    | shop bill mail | shop bill; shop bill post |      | mail PT0S, post PT0S
            also in the other order    | shop bill mail | shop bill post; shop bill |      | mail PT0S, post PT0S
            one is kept already        | web bill       | worker mail               | mail | bill PT0S
            only a name differs        | shop bill      | shop post:a:bill          |      | ''
            sources tell them apart    | /web bill      | /worker mail              |      | ''
            the other has stopped      | web bill       | worker mail -stopped      |      | ''
            the other parks no copies  | web bill       | worker mail -retries      |      | ''
            """)
    void toKeep(String situation, String own, String nodes, String kept, String expected) {
        assertThat(registry(nodes, kept).toKeep(description(own)).entrySet().stream()
                        .map(each -> each.getKey().name() + " " + each.getValue())
                        .sorted()
                        .collect(joining(", ")))
                .as(situation)
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "/web mail:a:web; /worker mail, true",
        "/web mail:a:web -stopped; /worker mail, false",
        "/web mail; /worker mail, false",
        "/shop mail:a:old; /shop mail, false"
    })
    void aNameIsSharedWhileTwoApplicationsRunOtherCodeUnderIt(String nodes, boolean shared) {
        assertThat(registry(nodes, null).sharedName("orders@mail").isPresent()).isEqualTo(shared);
    }

    @ParameterizedTest
    @CsvSource({"shop mail, true", "shop mail:b, false", "shop pay@mail, false", "shop mail -stopped, false"})
    void aTypeIsServedByARunningConsumerOfItsChannel(String nodes, boolean served) {
        assertThat(registry(nodes, null).isServed("orders", each -> each.takes("a", List.of())))
                .isEqualTo(served);
    }

    @Test
    void aPollOverridesTheReports() {
        List<RegisteredNode> nodes = nodes("/worker mail; /web bill -stopped");
        Entry web = nodes.get(1).described();
        Entry unknown = new Entry(description("/office print"), START);

        Registry polled = new Registry(nodes, Set.of(), Set.of()).with(List.of(web, unknown), Set.of("orders@mail"));

        assertThat(Stream.of("mail", "bill", "print").map(name -> polled.presence("orders@" + name)))
                .containsExactly(Presence.DOWN, Presence.RUNNING, Presence.RUNNING);
        assertThat(polled.isKept("orders@mail")).isTrue();
        assertThat(polled.owed(web.node())).map(NodeDescription::application).containsExactly("/office", "/worker");
        assertThat(polled.with(List.of(), Set.of()).presence("orders@bill")).isEqualTo(Presence.DOWN);
    }

    private static Registry registry(String nodes, String kept) {
        Set<String> subscribed = Stream.of(nodes.split("; "))
                .filter(node -> !node.contains("-unsubscribed"))
                .flatMap(node -> description(node).consumers().stream())
                .map(DescribedConsumer::ownChannel)
                .collect(toSet());
        return new Registry(nodes(nodes), subscribed, kept == null ? Set.of() : Set.of("orders@" + kept));
    }

    private static List<RegisteredNode> nodes(String text) {
        List<RegisteredNode> nodes = new ArrayList<>();
        for (String node : text.split("; ", -1)) {
            Instant time = START.plusSeconds(nodes.size());
            NodeDescription described = description(node);
            Intake intake = node.contains("-group")
                    ? new Intake(Reception.RECEIVING, 0L, Duration.ZERO, Duration.ZERO)
                    : Intake.LOCAL;
            NodeReport report = new NodeReport(
                    described.id(),
                    "host",
                    Stream.of(node.contains("-publishes") ? "orders" : "pay").collect(toMap(name -> name, _ -> "")),
                    described.consumers().stream()
                            .map(each ->
                                    new ConsumerReport(each.source().channel(), each.name(), intake, Calls.NONE, null))
                            .toList(),
                    Map.of());
            boolean reported = !node.contains("-unreported");
            nodes.add(new RegisteredNode(
                    node.contains("-undescribed") ? null : new Entry(described, time),
                    reported ? report : null,
                    reported ? time : Instant.EPOCH,
                    !node.contains("-stopped")));
        }
        return nodes;
    }

    private static NodeDescription description(String node) {
        List<String> words = List.of(node.split(" ", -1));
        return new NodeDescription(
                UUID.randomUUID(),
                words.getFirst(),
                words.stream()
                        .skip(1)
                        .filter(word -> !word.startsWith("-"))
                        .map(word -> consumer(word, words))
                        .toList());
    }

    private static DescribedConsumer consumer(String text, List<String> flags) {
        String[] parts = (text.contains("@") ? text : "orders@" + text).split("[@:]", -1);
        Set<TakenType> types = Stream.of((parts.length > 2 ? parts[2] : "a").split(",", -1))
                .map(type -> (type + "/").split("/", -1))
                .map(type -> new TakenType(type[0], type[1]))
                .collect(toSet());
        return new DescribedConsumer(
                new Source(parts[0], flags.contains("-group") ? "group" : Source.LOCAL, !flags.contains("-retries")),
                parts[1],
                new InboxUse(true, false),
                Set.of(parts[parts.length > 3 ? 3 : 1]),
                types);
    }
}
