package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows the manual's recipe for a read model whose table was emptied. */
@NullMarked
class ReadModelIT extends Releases {

    @ApplicationScoped
    static class Totals {
        @Incoming("orders")
        @Idempotent("totals")
        void on(Shop.Placed event) {
            Shop.effect("totals " + event.quantity());
        }
    }

    @ApplicationScoped
    static class RenamedTotals {
        @Incoming("orders")
        @Idempotent("totals-2")
        void on(Shop.Placed event) {
            Shop.effect("totals " + event.quantity());
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void aReplayNamesTheInboxAndANewNameFillsTheTable(Deployed.Source source) throws Exception {
        List<String> steps = Markdown.page("docs/operations/releases.md").blocks().stream()
                .filter(block -> block.heading().equals("Rebuild a read model"))
                .map(block -> block.text().strip())
                .toList();
        assertThat(steps).hasSize(3);
        useBroker(source);
        Release old = deploy(Shop.Placed.class, Shop.Shipping.class, Totals.class);
        old.fire(List.of(new Shop.Placed("a", 1), new Shop.Placed("a", 2)));
        assertThat(effects("totals")).hasSize(2);
        database.execute("DELETE FROM effect WHERE name LIKE 'totals %'");

        assertThat(paste(steps.get(1).replace("totals-2", "totals") + "; test $? = 1"))
                .contains("in its inbox", "releases.md#rebuild-a-read-model");
        assertThat(paste("outboxctl replay --channel orders --from '1h ago' --until now --reason r --yes"))
                .contains("'totals' ignores 2 of the 2 events", "releases.md#rebuild-a-read-model");
        assertThat(effects("totals")).isEmpty();

        paste(steps.get(0));
        old.fire(List.of(new Shop.Placed("a", 3)));
        deploy(Shop.Placed.class, Shop.Shipping.class, RenamedTotals.class);
        stop(old);
        paste(steps.get(1));
        paste(steps.get(2));

        assertThat(effects("shipping")).hasSize(3);
        assertThat(totals()).containsExactly("totals 1", "totals 2", "totals 3");
    }

    private List<String> totals() throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE 'totals %' ORDER BY id");
    }
}
