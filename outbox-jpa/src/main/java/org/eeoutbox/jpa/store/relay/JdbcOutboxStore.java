package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.relay.JointClaims;
import org.eeoutbox.internal.relay.StoreBusyException;
import org.eeoutbox.internal.relay.TableAnalysis;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.Connections;
import org.eeoutbox.jpa.store.History;
import org.eeoutbox.jpa.store.Publishers;
import org.eeoutbox.jpa.store.RelayTransaction;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.ShardNumbers;
import org.eeoutbox.jpa.store.backlog.JdbcBacklog;
import org.eeoutbox.jpa.store.backlog.StrandedCopies;
import org.eeoutbox.jpa.store.presence.ConsumerTable;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;

/** Polls, claims and settles events for the relay, by plain JDBC in local transactions at READ COMMITTED. */
public final class JdbcOutboxStore implements OutboxStore, JointClaims, TableAnalysis {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    private final Connections connections;
    private final Schema schema;
    private final int shards;
    private final History.Policy policy;
    private final SqlRunner runner;
    private final Claims claims;
    private final ScheduledEvents scheduled;
    private final OpenChannels opened;
    private final StrandedCopies stranded;
    private final ConsumerTable consumers;
    private final AnalysisSchedule analyses;

    /**
     * Creates a store without connecting to the database.
     *
     * @param dataSource its connections must allow local transactions
     * @param shards the number of shards of each channel
     * @param history whether published events go to outbox_published
     */
    public JdbcOutboxStore(DataSource dataSource, Schema schema, int shards, boolean history) {
        this(dataSource, schema, shards, (sql, channel) -> history);
    }

    /** Creates a store that decides for each channel whether to keep its history. */
    public JdbcOutboxStore(DataSource dataSource, Schema schema, int shards, History.Policy policy) {
        this(dataSource, schema, shards, policy, System::nanoTime);
    }

    JdbcOutboxStore(DataSource dataSource, Schema schema, int shards, History.Policy policy, LongSupplier nanoClock) {
        this.connections = new Connections(dataSource, false, nanoClock);
        this.schema = schema;
        this.shards = shards;
        this.policy = policy;
        this.runner = new SqlRunner(dataSource, schema::context);
        this.scheduled = new ScheduledEvents();
        this.opened = new OpenChannels(nanoClock);
        this.claims = new Claims(schema, policy, scheduled, opened);
        this.stranded = new StrandedCopies(nanoClock);
        this.consumers = new ConsumerTable(nanoClock);
        this.analyses = new AnalysisSchedule(nanoClock);
    }

    private JdbcOutboxStore(JdbcOutboxStore shared) {
        this.connections = shared.connections.forOneThread();
        this.schema = shared.schema;
        this.shards = shared.shards;
        this.policy = shared.policy;
        this.runner = shared.runner;
        this.claims = shared.claims;
        this.scheduled = shared.scheduled;
        this.opened = shared.opened;
        this.stranded = shared.stranded;
        this.consumers = shared.consumers;
        this.analyses = shared.analyses;
    }

    @Override
    public OutboxStore forOneThread() {
        return new JdbcOutboxStore(this);
    }

    @Override
    public void rest() {
        connections.rest();
    }

    @Override
    public void offer(Collection<ServedConsumer> served) {
        consumers.offer(served);
    }

    @Override
    public void offerTypes(Map<ServedConsumer, Set<String>> types) {
        consumers.offerTypes(types);
    }

    @Override
    public void offerNamesWithoutInbox(Map<ServedConsumer, Set<String>> names) {
        consumers.offerNamesWithoutInbox(names);
    }

    @Override
    public void open(Set<String> channels) {
        Dialect dialect = schema.dialect();
        schema.requireSame(connections.pool());
        transaction("register the channels " + channels, sql -> {
            dialect.requireReadCommitted(sql.connection());
            Publishers.requireRelays(sql, dialect);
            dialect.restorePositions(sql);
            for (String channel : new TreeSet<>(channels)) {
                ShardNumbers.register(sql, channel, shards);
            }
            return true;
        });
        opened.registered(channels);
        inspect(backlog -> {
            stranded.watch(backlog.others(opened.all()));
            stranded.check(backlog, consumers.channels());
            warnOfDeserted(backlog.deserted(channels));
        });
    }

    /**
     * Registers channels again whose rows in outbox_shard have vanished. Without those rows, no poll or claim finds a
     * channel's events.
     */
    private void reopenIfRecreated() {
        if (!opened.isCheckDue()) {
            return;
        }
        Set<String> missing;
        try {
            missing = runner.read(opened::missing);
        } catch (SQLException e) {
            throw failed("check the registration of its channels", e);
        }
        if (!missing.isEmpty()) {
            claims.forgetAll();
            open(missing);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-342 The channels {0} were no longer registered in the outbox tables, which seem to have"
                            + " been recreated. They are registered again.",
                    missing);
        }
    }

    /**
     * Runs a check on the backlog of channels that this relay does not publish. A failure is only logged, since it must
     * not prevent a start or a poll.
     */
    private void inspect(Consumer<JdbcBacklog> check) {
        try {
            check.accept(new JdbcBacklog(connections.pool(), schema, shards));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not check for events of other channels.", e);
        }
    }

    /**
     * Warns of channels whose events no relay seems to publish. Parking channels have a separate warning, since adding
     * them to outbox.channels would not help.
     */
    private static void warnOfDeserted(Set<String> channels) {
        List<String> deserted = channels.stream()
                .filter(name -> ParkingChannel.parse(name).isEmpty())
                .toList();
        if (!deserted.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-104 Events of the channels {0} have waited for more than an hour, and this server does"
                            + " not publish them. If no other application does, name them in outbox.channels.",
                    deserted);
        }
    }

    @Override
    public Set<ShardId> pending(Set<String> channels) {
        reopenIfRecreated();
        if (stranded.isCheckDue()) {
            inspect(backlog -> stranded.check(backlog, consumers.channels()));
        }
        Set<ShardId> pending;
        try {
            pending = runner.read(sql -> poll(sql, channels));
        } catch (SQLException e) {
            throw failed("poll for pending events", e);
        }
        analyses.polled(claims.reader().outgrownTables());
        consumers.renewIfDue(runner);
        return pending;
    }

    private Set<ShardId> poll(Sql sql, Set<String> channels) throws SQLException {
        Set<ShardId> pending = new LinkedHashSet<>(claims.reader().pending(sql, channels));
        List<String> due = pending.stream()
                .filter(JdbcOutboxStore::isScheduled)
                .map(ShardId::channel)
                .toList();
        if (!due.isEmpty()) {
            for (String channel : scheduled.releaseFirst(sql, schema.dialect(), due)) {
                IntStream.range(0, shards).forEach(shard -> pending.add(new ShardId(channel, shard)));
            }
            pending.addAll(claims.reader().pending(sql, channels));
            pending.removeIf(JdbcOutboxStore::isScheduled);
        }
        return pending;
    }

    private static boolean isScheduled(ShardId shard) {
        return shard.shard() == ScheduledEvents.SHARD;
    }

    @Override
    public boolean isAnalysisDue() {
        return analyses.isDue();
    }

    @Override
    public void analyze() {
        analyses.runDue(this::analyze);
    }

    private void analyze(String table) {
        try {
            runner.commit(sql -> {
                claims.reader().analyze(sql, table);
                return true;
            });
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not analyze the outbox table '" + table + "'.", e);
        }
    }

    @Override
    public Optional<Claim> claim(ShardId shard, Limits limits) {
        releaseScheduled(shard.channel());
        String what = "claim " + shard;
        RelayTransaction transaction = begin(what, limits.maxHold());
        Optional<Claim> claim = claims.claim(transaction, shard, limits);
        transaction.endUnlessClaimed(what);
        return claim;
    }

    @Override
    public boolean claimsJointly() {
        return claims.claimsJointly();
    }

    @Override
    public Map<ShardId, Claim> claimAll(List<ShardId> ready, Limits limits) {
        releaseScheduled(ready.get(0).channel());
        String what = "claim " + ready;
        RelayTransaction transaction = begin(what, limits.maxHold());
        Map<ShardId, Claim> claimed = claims.claimAll(transaction, ready, limits);
        transaction.endUnlessClaimed(what);
        return claimed;
    }

    private void releaseScheduled(String channel) {
        scheduled.releaseNext(
                work -> transaction("release scheduled events of " + channel, work), schema.dialect(), channel);
    }

    @Override
    public void settleAhead(Map<Claim, Collection<Claimed>> acked) {
        JdbcClaim.settleAllAhead(acked);
    }

    @Override
    public int settle(ShardId shard, Outcome outcome) {
        if (outcome.isEmpty()) {
            return 0;
        }
        try {
            return settleLate(shard, outcome, Transitions.needsLock(outcome));
        } catch (LateSettlement.ShardChanged e) {
            return settleLate(shard, outcome, true);
        } catch (OutboxStoreException e) {
            // If the database has rejected a failure's text, settle without it. This also covers a claim's failed
            // settlement, which the relay repeats through this method.
            SQLException refusal = SqlErrors.cause(e)
                    .filter(cause -> !outcome.failed().isEmpty() && RefusedFailures.mayExplain(cause, schema.dialect()))
                    .orElseThrow(() -> e);
            return settleLate(shard, RefusedFailures.withoutTexts(outcome, refusal), true);
        }
    }

    private int settleLate(ShardId shard, Outcome outcome, boolean needsLock) {
        return transaction(
                "settle events of " + shard,
                sql -> new LateSettlement(sql, schema.dialect(), shard).settle(outcome, needsLock, policy));
    }

    @Override
    public boolean canReserve() {
        return true;
    }

    @Override
    public Set<UUID> reserve(ShardId shard, Collection<Failed> running) {
        return transaction(
                "reserve events of " + shard,
                sql -> new LateSettlement(sql, schema.dialect(), shard).reserve(running, policy));
    }

    /**
     * Reads the database's counters on the thread's own connection, since a worker that waited for a second one could
     * exhaust a small pool.
     */
    @Override
    public Optional<Counters> counters() {
        return transaction(
                "read the database's counters", sql -> claims.reader().counters(sql));
    }

    private <T> T transaction(String what, Sql.Work<T> work) {
        RelayTransaction transaction = begin(what, SqlRunner.IDLE_TIMEOUT);
        T result = transaction.change(what, work);
        transaction.endUnlessClaimed(what);
        return result;
    }

    /**
     * Begins a relay transaction. The schema is checked before the connection is borrowed, so that a pool of one
     * connection is enough.
     */
    private RelayTransaction begin(String what, Duration hold) {
        return new RelayTransaction(what, connections, schema.context(), hold, this::failed);
    }

    private OutboxStoreException failed(String what, SQLException e) {
        claims.forgetPositions();
        opened.doubt();
        String message = "The relay could not " + what + SqlErrors.describe(e);
        return DatabaseErrors.isBusy(e) ? new StoreBusyException(message, e) : new OutboxStoreException(message, e);
    }
}
