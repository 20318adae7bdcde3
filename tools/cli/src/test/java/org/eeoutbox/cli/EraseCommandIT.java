package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class EraseCommandIT {

    private String url;

    @Test
    void erasesAnEventAndAnAggregateOfAChannelThatNoRelayHasServed() throws Exception {
        try (Postgres postgres = Postgres.startNonDurable();
                Connection connection = postgres.dataSource().getConnection()) {
            url = postgres.jdbcUrl("postgres", "postgres");
            new Schema(postgres.dataSource(), Schema.Mode.CREATE, new TableNames(null, "shop_")).dialect();
            Sql sql = Sql.verbatim(connection);
            UUID sent = UUID.randomUUID();
            String values = ") VALUES ('orders', 3, 1, ?, 'order', '4711', 'placed', 1, 'text/plain', now()";
            String columns =
                    " (channel, shard, position, id, aggregatetype, aggregateid, type, schema_version, content_type, occurred_at";
            sql.update("INSERT INTO shop_event" + columns + values + ")", UUID.randomUUID());
            sql.update("INSERT INTO shop_published" + columns + ", published_at" + values + ", now())", sent);

            assertThat(erase("orders order --yes").err()).contains("either CHANNEL TYPE ID or --event");
            assertThat(erase("orders order 4711 --yes --event " + sent).exitCode())
                    .isEqualTo(2);
            assertThat(erase("--include-unpublished --yes --event " + sent).err())
                    .contains("use 'discard'");
            assertThat(erase("orders order 4711 --include-unpublished").err()).contains("add --yes");
            assertThat(erase("orders order 4711 --yes").exitCode()).isEqualTo(Outboxctl.NOT_DONE);
            assertThat(erase("orders order 4711 --include-unpublished --dry-run")
                            .out()
                            .lines())
                    .containsExactly("Would be: The aggregate is erased.", "  shop_event: 1", "  shop_published: 1");
            assertThat(erase("--yes --event " + sent).exitCode()).isZero();
            assertThat(erase("orders order 4711 --include-unpublished --yes --output json")
                            .out())
                    .contains("\"done\":true", "\"rows\":{\"outbox_audit\":1,\"outbox_event\":1}");
        }
    }

    private Answer erase(String arguments) {
        return InProcess.run(
                Map.of(), ("erase --prefix shop_ --reason ticket --url " + url + " " + arguments).split(" ", 0));
    }
}
