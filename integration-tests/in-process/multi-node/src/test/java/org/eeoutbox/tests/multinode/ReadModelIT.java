package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus.State;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the manual's recipe for a read model whose table was emptied. */
@NullMarked
class ReadModelIT extends Releases {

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
        deploy(Shop.Placed.class, Shop.Shipping.class, RenamedTotals.load());
        stop(old);
        paste(steps.get(1));
        paste(steps.get(2));

        assertThat(effects("shipping")).hasSize(3);
        assertThat(totals()).containsExactly("totals 1", "totals 2", "totals 3");
        assertThat(overview().rows()).allMatch(row -> row.status().state() == State.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/shop", "/web"})
    @Tag("smoke")
    @Tag("guard")
    void aNewNameForTheSameMethodRepeatsNoEffect(String sourceOfShipping) throws Exception {
        settings.put("outbox.source", sourceOfShipping);
        Release shipping = deployAndHold(Shop.Shipping.class);
        settings.put("outbox.source", "/shop");
        Release old = deployAndHold(Totals.class);
        Release next = deployAndHold(RenamedTotals.load());

        int quantity = 0;
        for (Release each : List.of(shipping, old, next)) {
            deliverOn(each, ++quantity);
        }
        List.of(shipping, old, next).forEach(each -> each.node().startHeartbeats());
        awaitDrained();
        stop(old);
        shipping.check();
        next.check();
        next.node().stopHeartbeats();
        deliverOn(shipping, ++quantity);
        List.of(shipping, next).forEach(each -> each.node().startHeartbeats());

        assertThat(effects("shipping")).hasSize(4);
        assertThat(totals()).containsExactlyInAnyOrder("totals 1", "totals 2", "totals 3", "totals 4");
        assertThat(overview().rows()).allMatch(row -> row.status().state() == State.OK);
        assertThat(inspection.consumerGaps()).isEmpty();
    }

    private Release deployAndHold(Class<?> consumer) {
        Release release = deploy(Shop.Placed.class, consumer);
        release.node().report();
        release.node().stopHeartbeats();
        return release;
    }

    private void deliverOn(Release release, int quantity) {
        release.fire(List.of(new Shop.Placed("a", quantity)));
        release.node().startHeartbeats();
        Deployed.eventually(() -> database.strings("SELECT channel FROM outbox_event WHERE channel = 'orders'")
                .isEmpty());
        release.node().stopHeartbeats();
    }

    private List<String> totals() throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE 'totals %' ORDER BY id");
    }
}
