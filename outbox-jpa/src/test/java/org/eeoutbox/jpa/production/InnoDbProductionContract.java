package org.eeoutbox.jpa.production;

import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.util.List;

abstract class InnoDbProductionContract extends ProductionContract {

    @Override
    List<String> waiting() {
        return strings(
                server().superuser(),
                "SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND (state LIKE '%metadata lock'"
                        + " OR id IN (SELECT trx_mysql_thread_id FROM information_schema.innodb_trx"
                        + " WHERE trx_state = 'LOCK WAIT'))");
    }

    @Override
    void slowDownVersion(int version) {
        execute(
                server().superuser(),
                "CREATE TRIGGER slow BEFORE INSERT ON outbox_schema FOR EACH ROW SET @slept = SLEEP(IF(NEW.version = "
                        + version + ", 4, 0))");
    }

    @Override
    String settings() {
        return "SELECT CONCAT_WS(' ', @@lock_wait_timeout, @@wait_timeout)";
    }
}
