package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.DescribedConsumer.InboxUse;
import org.eeoutbox.internal.report.DescribedConsumer.Source;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.jpa.store.presence.JdbcNodeDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Today's store reads the nodes' descriptions and the copies for another node that release 11 stored. */
abstract class RollingUpgradeContract extends ReportUpgradeContract {

    RollingUpgradeContract(String product) {
        super(product);
    }

    @Test
    @Tag("guard")
    void theCopiesForAnotherNodeAreClaimedInOrder() throws Exception {
        restoreTheRollingRelease();

        assertThat(publishCopies("orders@ledger")).containsExactly("2 method", "3 method");
        assertThat(publishCopies("orders@mailer")).containsExactly("1 method", "3 method");
        assertThat(publishCopies("orders@Printer")).containsExactly("1 method", "3 method");
        assertThat(publishCopies("returns@refunds")).containsExactly("1 taken-by", "2 method");
        assertThat(List.of(count("event"), count("waiting"), count("blocked"))).containsOnly(0L);
    }

    @Test
    @Tag("guard")
    void aNodeIsDescribedWithItsConsumersAndTheirTypes() throws Exception {
        restoreTheRollingRelease();
        NodeDirectory directory = new JdbcNodeDirectory(schema.runner(as("outbox_relay")));
        TakenType changed = new TakenType("changed", "");

        List<DescribedConsumer> added = directory
                .read(directory.poll().orElseThrow().silent())
                .values()
                .stream()
                .min(Comparator.comparing(NodeDirectory.Entry::describedAt))
                .orElseThrow()
                .node()
                .consumers();

        assertThat(added)
                .filteredOn(each -> each.source().equals(new Source("orders", Source.LOCAL, true)))
                .extracting(DescribedConsumer::name, DescribedConsumer::inbox, DescribedConsumer::types)
                .containsExactlyInAnyOrder(
                        tuple("ledger", new InboxUse(true, false), Set.of(changed, new TakenType("paid é/漢", ""))),
                        tuple("mailer", new InboxUse(true, false), Set.of(changed)),
                        tuple("Printer", new InboxUse(false, false), Set.of(changed)));
        assertThat(added)
                .filteredOn(each -> each.source().channel().equals("returns"))
                .extracting(DescribedConsumer::name, DescribedConsumer::inbox)
                .containsExactlyInAnyOrder(
                        tuple("stock", new InboxUse(true, false)), tuple("refunds", new InboxUse(true, true)));
    }

    private List<String> publishCopies(String channel) {
        return publish(Set.of(channel)).stream()
                .map(OutboxEvent::message)
                .map(copy -> copy.headers().get("ce.sequence")
                        + (copy.headers().containsKey("outbox.method") ? " method" : "")
                        + (copy.headers().containsKey("outbox.taken-by") ? " taken-by" : ""))
                .toList();
    }

    private void restoreTheRollingRelease() throws IOException, SQLException {
        restore(Release.ELEVENTH, "rolling");
    }
}
