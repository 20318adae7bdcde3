package org.eeoutbox.bench.suite.drain;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.Work;
import org.jspecify.annotations.NullMarked;

/** Servers that share one database and topic, measured as one contender. It does not own them. */
@NullMarked
public final class RelayGroup implements Contender {

    private final String name;
    private final List<Contender> servers;
    private final Contender first;

    public RelayGroup(String name, List<? extends Contender> servers) {
        this.name = name;
        this.servers = List.copyOf(servers);
        first = servers.get(0);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String settings() {
        return first.settings();
    }

    @Override
    public Database database() {
        return first.database();
    }

    @Override
    public String topic() {
        return first.topic();
    }

    @Override
    public long pid() {
        return first.pid();
    }

    @Override
    public Set<Long> pids() {
        return servers.stream().map(Contender::pid).collect(Collectors.toSet());
    }

    @Override
    public boolean mustKeepOrder() {
        return first.mustKeepOrder();
    }

    @Override
    public void lay(Work work) throws SQLException {
        first.lay(work);
    }

    @Override
    public void go() throws SQLException {
        first.go();
    }

    @Override
    public DeferredWork deferredWork() throws SQLException {
        return first.deferredWork();
    }

    @Override
    public void halt() throws SQLException {
        first.halt();
    }

    @Override
    public void cleanUp() throws SQLException {
        first.cleanUp();
    }

    @Override
    public void close() {
        // Their owner stops the servers.
    }
}
