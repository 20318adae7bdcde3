package org.eeoutbox.faults;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.faults.Write.Answer;
import org.eeoutbox.faults.Write.Event;
import org.jspecify.annotations.NullMarked;

/** Fires events for accounts whose consumers never misbehave, to see whether they get through. Not thread-safe. */
@NullMarked
final class Probes {

    /** Enough to reach nearly every partition and most shards. */
    private static final int ACCOUNTS = 8;

    private static final String NAME = "probe";

    private final String run;
    private final List<URI> nodes;
    private final Clients client;
    private final List<Write> writes = new ArrayList<>();
    private int known = ACCOUNTS;

    Probes(String run, List<URI> nodes) {
        this.run = run;
        this.nodes = nodes;
        this.client = new Clients(nodes, 1, List.of());
    }

    static boolean isProbe(String account) {
        return account.contains("-" + NAME);
    }

    List<String> accounts() {
        return IntStream.range(0, ACCOUNTS).mapToObj(i -> run + NAME + i).toList();
    }

    /** Names for further accounts, which have had no event. */
    List<String> newAccounts(int count) {
        known += count;
        return IntStream.range(known - count, known)
                .mapToObj(i -> run + NAME + i)
                .toList();
    }

    /** Fires one event per account. Returns their keys, or nothing unless the commit is certain. */
    List<String> fire(List<String> accounts) {
        String id = run + NAME + "-" + writes.size();
        List<Event> events = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String account : accounts) {
            String key = id + "-" + events.size();
            String digest = Payloads.digest(Payloads.of(account, key, NAME));
            events.add(new Event(key, new Stream(Workload.LEDGER, account), true, false, digest));
            lines.add("{\"key\":\"" + key + "\",\"kind\":\"posted\",\"account\":\"" + account + "\",\"text\":\"" + NAME
                    + "\",\"times\":1}");
        }
        Workload.Request request = new Workload.Request(
                new Write(id, Answer.UNKNOWN, events),
                "{\"ending\":\"commit\",\"lines\":[" + String.join(",", lines) + "]}",
                true);
        Answer answer = client.ask(request, nodes.get(writes.size() % nodes.size()));
        writes.add(request.answered(answer));
        return answer == Answer.COMMITTED ? events.stream().map(Event::key).toList() : List.of();
    }

    List<Write> writes() {
        return List.copyOf(writes);
    }
}
