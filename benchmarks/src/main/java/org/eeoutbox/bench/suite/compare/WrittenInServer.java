package org.eeoutbox.bench.suite.compare;

import java.sql.SQLException;
import java.util.OptionalLong;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.contenders.Writing;
import org.jspecify.annotations.NullMarked;

/** Debezium, with its events written by the application and server that write those of EE Outbox. Owns only that server. */
@NullMarked
record WrittenInServer(Writing debezium, PayaraOutbox server) implements Writing {

    @Override
    public String write(int first, Traffic.Phase phase) {
        return server.get(phase.request(first) + "&debezium=true");
    }

    @Override
    public String name() {
        return debezium.name() + "-jpa";
    }

    @Override
    public String settings() {
        return debezium.settings();
    }

    @Override
    public Database database() {
        return debezium.database();
    }

    @Override
    public String topic() {
        return debezium.topic();
    }

    @Override
    public long pid() {
        return debezium.pid();
    }

    @Override
    public OptionalLong serverPid() {
        return server.serverPid();
    }

    @Override
    public void lay(Work work) throws SQLException {
        debezium.lay(work);
    }

    @Override
    public void go() throws SQLException {
        debezium.go();
    }

    @Override
    public void halt() throws SQLException {
        debezium.halt();
    }

    @Override
    public void close() {
        server.close();
    }
}
