package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;

/** The relay's view of the tables, by plain JDBC in local transactions at READ COMMITTED. */
public final class JdbcOutboxStore implements OutboxStore {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    /** A read counts as long from this part of the longest hold on. */
    private static final int LONG_READ = 20;

    private final Connections connections;
    private final Schema schema;
    private final int shards;
    private final History.Policy policy;
    private final Map<ShardId, BlockedAggregates> blocked;
    private final Map<ShardId, FairReader> backlogs;
    private final Map<String, QueueColumns> queueColumns;
    private final AtomicReference<ClaimReader> reader;
    private final ScheduledEvents scheduled;
    private final OpenChannels opened;
    private final StrandedCopies stranded;
    private final ConsumerTable consumers;

    /**
     * A store that has not touched the database yet.
     *
     * @param dataSource where the tables are; its connections must allow local transactions
     * @param schema the check that they are there
     * @param shards into how many parts each channel is divided
     * @param history whether published events go to outbox_published
     */
    public JdbcOutboxStore(DataSource dataSource, Schema schema, int shards, boolean history) {
        this(dataSource, schema, shards, (sql, channel) -> history);
    }

    /** The same where that depends on the channel. */
    public JdbcOutboxStore(DataSource dataSource, Schema schema, int shards, History.Policy policy) {
        this.connections = new Connections(dataSource, false, System::nanoTime);
        this.schema = schema;
        this.shards = shards;
        this.policy = policy;
        this.blocked = new ConcurrentHashMap<>();
        this.backlogs = new ConcurrentHashMap<>();
        this.queueColumns = new ConcurrentHashMap<>();
        this.reader = new AtomicReference<>();
        this.scheduled = new ScheduledEvents();
        this.opened = new OpenChannels(System::nanoTime);
        this.stranded = new StrandedCopies(System::nanoTime);
        this.consumers = new ConsumerTable(System::nanoTime);
    }

    private JdbcOutboxStore(JdbcOutboxStore shared) {
        this.connections = shared.connections.forOneThread();
        this.schema = shared.schema;
        this.shards = shared.shards;
        this.policy = shared.policy;
        this.blocked = shared.blocked;
        this.backlogs = shared.backlogs;
        this.queueColumns = shared.queueColumns;
        this.reader = shared.reader;
        this.scheduled = shared.scheduled;
        this.opened = shared.opened;
        this.stranded = shared.stranded;
        this.consumers = shared.consumers;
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
            return null;
        });
        opened.registered(channels);
        inspect(backlog -> {
            stranded.watch(backlog.others(opened.all()));
            stranded.check(backlog, consumers.channels());
            warnOfDeserted(backlog.deserted(channels));
        });
    }

    /** Without its shards' rows, a channel has no work that a poll or a claim could find. */
    private void reopenIfRecreated() {
        if (!opened.isCheckDue()) {
            return;
        }
        SqlContext context = schema.context();
        Set<String> missing;
        try (Connection connection = connections.pool().getConnection()) {
            missing = opened.missing(context.on(connection));
        } catch (SQLException e) {
            throw failed("check the registration of its channels", e);
        }
        if (!missing.isEmpty()) {
            forgetPositions();
            blocked.clear();
            open(missing);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-342 The channels {0} were no longer registered in the outbox tables, which seem to have"
                            + " been recreated. They are registered again.",
                    missing);
        }
    }

    /** Looks at the channels of others. A failure is no reason not to start or poll. */
    private void inspect(Consumer<JdbcBacklog> check) {
        try {
            check.accept(new JdbcBacklog(connections.pool(), schema, shards));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not check for events of other channels.", e);
        }
    }

    /** Parked events have a message of their own, since listing their channel would not help. */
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

    /** One for all threads' stores, created when the database is first reached. */
    private ClaimReader reader() {
        return reader.updateAndGet(known -> known == null ? schema.dialect().newClaimReader() : known);
    }

    @Override
    public Set<ShardId> pending(Set<String> channels) {
        reopenIfRecreated();
        if (stranded.isCheckDue()) {
            inspect(backlog -> stranded.check(backlog, consumers.channels()));
        }
        Set<ShardId> pending = poll(channels);
        consumers.renewIfDue(connections.pool(), schema);
        return pending;
    }

    private Set<ShardId> poll(Set<String> channels) {
        SqlContext context = schema.context();
        try (Connection connection = connections.pool().getConnection()) {
            Sql sql = context.on(connection);
            Set<ShardId> pending = new LinkedHashSet<>(reader().pending(sql, channels));
            List<String> due = pending.stream()
                    .filter(JdbcOutboxStore::isScheduled)
                    .map(ShardId::channel)
                    .toList();
            if (!due.isEmpty()) {
                for (String channel : scheduled.releaseFirst(sql, schema.dialect(), due)) {
                    IntStream.range(0, shards).forEach(shard -> pending.add(new ShardId(channel, shard)));
                }
                pending.addAll(reader().pending(sql, channels));
                pending.removeIf(JdbcOutboxStore::isScheduled);
            }
            return pending;
        } catch (SQLException e) {
            throw failed("poll for pending events", e);
        }
    }

    private static boolean isScheduled(ShardId shard) {
        return shard.shard() == ScheduledEvents.SHARD;
    }

    @Override
    public Optional<Claim> claim(ShardId shard, Limits limits) {
        scheduled.releaseNext(
                work -> transaction("release scheduled events of " + shard.channel(), work),
                schema.dialect(),
                shard.channel());
        String what = "claim " + shard;
        RelayTransaction transaction = begin(what, limits.maxHold());
        Optional<Claim> claim = claim(transaction, shard, limits);
        transaction.endUnlessClaimed(what);
        return claim;
    }

    private Optional<Claim> claim(RelayTransaction transaction, ShardId shard, Limits limits) {
        Optional<JdbcClaim> claim = transaction.run("claim " + shard, sql -> claim(sql, transaction, shard, limits));
        claim.ifPresent(present -> transaction.join());
        return claim.map(Claim.class::cast);
    }

    private Optional<JdbcClaim> claim(Sql sql, RelayTransaction transaction, ShardId shard, Limits limits)
            throws SQLException {
        boolean behind = scheduled.isBehind(shard.channel());
        ClaimReader.Lock lock = reader().lock(sql, shard, limits.maxHold()).orElse(null);
        if (lock == null) {
            opened.doubt();
            return Optional.empty();
        }
        JdbcClaim claim = new JdbcClaim(transaction, shard);
        boolean full = lock.due() && claim.readDue(sql, limits);
        if (behind && !full) {
            scheduled.runShort(shard.channel());
            claim.more = true;
        }
        BlockedAggregates known = blocked.getOrDefault(shard, BlockedAggregates.NONE);
        BlockedAggregates now = known.at(lock.version(), sql, shard);
        if (now != known) {
            blocked.put(shard, now);
        }
        long begin = System.nanoTime();
        claim.readEvents(sql, now, lock, limits);
        if (System.nanoTime() - begin > limits.maxHold().toNanos() / LONG_READ) {
            // This process may have been frozen while the rows arrived, and have lost the lock meanwhile.
            sql.exists(sql.syntax().selectValues("1"));
        }
        return Optional.of(claim);
    }

    @Override
    public int settle(ShardId shard, Outcome outcome) {
        if (outcome.isEmpty()) {
            return 0;
        }
        try {
            return settleLate(shard, outcome, Transitions.needsLock(outcome));
        } catch (ShardChanged e) {
            return settleLate(shard, outcome, true);
        }
    }

    /**
     * Plain acks do not wait for the shard's lock. An operator can then repair an event between the check of its content and
     * its removal, which the shard's version reveals.
     */
    private int settleLate(ShardId shard, Outcome outcome, boolean needsLock) {
        return transaction("settle events of " + shard, sql -> {
            Dialect dialect = schema.dialect();
            dialect.prepareSettlement(sql, Transitions.IDLE_TIMEOUT);
            Transitions transitions = new Transitions(sql, dialect, shard);
            boolean history = policy.keeps(sql, shard.channel());
            boolean locked = needsLock || (history && !dialect.movesAtomically());
            if (locked) {
                transitions.lock();
            }
            long version = locked ? 0 : transitions.version();
            LateAnswers late = new LateAnswers(sql, dialect, shard, outcome);
            Outcome valid = late.valid(outcome);
            if (!locked && Transitions.needsLock(valid)) {
                throw new ShardChanged();
            }
            late.resumeReplays(sql, valid);
            int settled = transitions.settle(valid, List.of(), history);
            if (!locked && transitions.version() != version) {
                throw new ShardChanged();
            }
            return settled;
        });
    }

    @Override
    public boolean canReserve() {
        return true;
    }

    /** A renewal changes only the event's own row, so it does not wait for the shard's lock. */
    @Override
    public Set<UUID> reserve(ShardId shard, Collection<Failed> running) {
        Outcome outcome = new Outcome(List.of(), running);
        return transaction("reserve events of " + shard, sql -> {
            Dialect dialect = schema.dialect();
            dialect.prepareSettlement(sql, Transitions.IDLE_TIMEOUT);
            Transitions transitions = new Transitions(sql, dialect, shard);
            LateAnswers current = new LateAnswers(sql, dialect, shard, outcome);
            Outcome valid = current.valid(outcome);
            if (!valid.failed().stream().allMatch(current::isReserved)) {
                transitions.lock();
                valid = new LateAnswers(sql, dialect, shard, outcome).valid(outcome);
            }
            transitions.settle(valid, List.of(), policy.keeps(sql, shard.channel()));
            return valid.failed().stream()
                    .map(each -> each.claimed().event().id())
                    .collect(Collectors.toSet());
        });
    }

    /** Rolls back a settlement that has to be repeated under the shard's lock. */
    private static final class ShardChanged extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    private <T> T transaction(String what, Sql.Work<T> work) {
        RelayTransaction transaction = begin(what, Transitions.IDLE_TIMEOUT);
        T result = transaction.change(what, work);
        transaction.endUnlessClaimed(what);
        return result;
    }

    /** Looks at the schema first, so that a pool of one connection is enough. */
    private RelayTransaction begin(String what, Duration hold) {
        return new RelayTransaction(what, connections, schema.context(), hold, this::failed);
    }

    private OutboxStoreException failed(String what, SQLException e) {
        forgetPositions();
        opened.doubt();
        return new OutboxStoreException("The relay could not " + what + SqlErrors.describe(e), e);
    }

    private void forgetPositions() {
        Optional.ofNullable(reader.get()).ifPresent(ClaimReader::reset);
        backlogs.clear();
    }

    private final class JdbcClaim implements Claim {

        private final RelayTransaction transaction;
        private final ShardId shard;
        private final List<Row> rows = new ArrayList<>();
        private final List<OutboxEvent> parked = new ArrayList<>();
        private final Map<BlockedAggregates.Key, UUID> last = new HashMap<>();
        private final Set<Claimed> settledAhead = Collections.newSetFromMap(new IdentityHashMap<>());
        private int found;
        private long bytes;
        private boolean more;
        private boolean ended;

        JdbcClaim(RelayTransaction transaction, ShardId shard) {
            this.transaction = transaction;
            this.shard = shard;
        }

        @Override
        public Optional<Claim> claimAlso(ShardId another, Limits limits) {
            requireOpen();
            return claim(transaction, another, limits);
        }

        private void requireOpen() {
            if (ended) {
                throw new IllegalStateException("The claim of " + shard + " has ended.");
            }
        }

        /** At most half of the claim, so that failures in great number do not keep others from leaving. Returns whether it read that much. */
        boolean readDue(Sql sql, Limits limits) throws SQLException {
            int most = (limits.rows() + 1) / 2;
            long mostBytes = limits.bytes() / 2;
            Sql.Mapper<Row> mapper = new RowReader(sql.syntax(), shard);
            List<Row> due = reader().due(sql, shard, most, mostBytes, mapper);
            RunningCalls running = RunningCalls.find(sql, shard, limits.maxHold(), due);
            if (due.stream().anyMatch(running::holdsBack)) {
                // They stay first in the index for as long as the call runs, and must not hide the others.
                due = reader().dueExcept(sql, shard, running.heldBack(), most, mostBytes, mapper);
            }
            due.forEach(this::add);
            List<Row> resuming = rows.stream().filter(Row::isResuming).toList();
            ParkedEvents queues = new ParkedEvents(sql, schema.dialect(), shard);
            for (int i = 0; i < resuming.size() && rows.size() < most && bytes < mostBytes; i++) {
                int share = Math.max(1, (most - rows.size()) / (resuming.size() - i));
                queues.successors(resuming.get(i), share, mostBytes - bytes).forEach(this::add);
            }
            boolean full = due.size() == most || bytes >= mostBytes;
            more = (full && !rows.isEmpty()) || rows.size() == most || !resuming.isEmpty();
            return full;
        }

        /** A statement of its own, after the lock: its snapshot must see what the shard's last holder has removed. */
        void readEvents(Sql sql, BlockedAggregates blocked, ClaimReader.Lock lock, Limits limits) throws SQLException {
            int most = limits.rows() - rows.size();
            long mostBytes = limits.bytes() - bytes;
            if (most <= 0) {
                more = true;
                return;
            }
            QueueColumns queues = queueColumns.computeIfAbsent(shard.channel(), channel -> new QueueColumns());
            // Removed while in use: a failed read discards it, and a thread that has lost its lock does not share it.
            FairReader backlog =
                    Objects.requireNonNullElseGet(backlogs.remove(shard), () -> new FairReader(reader(), queues));
            ClaimReader.Page<Row> page = backlog.events(sql, lock, blocked, most, mostBytes);
            if (page.more()) {
                backlogs.put(shard, backlog);
            }
            for (Row row : page.rows()) {
                if (row.isHeld()) {
                    parked.add(row.event());
                } else {
                    add(row);
                }
            }
            more |= page.more() || bytes >= limits.bytes() || !parked.isEmpty();
        }

        private void add(Row row) {
            UUID predecessor =
                    row.isOrdered() ? last.put(row.aggregate(), row.event().id()) : null;
            rows.add(predecessor == null ? row : row.following(predecessor));
            bytes += row.bytes();
        }

        @Override
        public List<Claimed> events() {
            return Collections.unmodifiableList(rows);
        }

        @Override
        public boolean more() {
            return more;
        }

        /** Only rows that change no block: the others must be settled in order with the claim's failures. */
        @Override
        public void settleAhead(Collection<Claimed> acked) {
            requireOpen();
            List<Claimed> plain =
                    acked.stream().filter(each -> ((Row) each).isPlain()).toList();
            write(Outcome.published(plain), List.of());
            settledAhead.addAll(plain);
        }

        @Override
        public int settle(Outcome outcome) {
            requireOpen();
            part();
            List<Claimed> rest = outcome.published().stream()
                    .filter(each -> !settledAhead.contains(each))
                    .toList();
            write(new Outcome(rest, outcome.failed()), parked);
            transaction.endUnlessClaimed("settle events of " + shard);
            return found;
        }

        private void write(Outcome outcome, List<OutboxEvent> toPark) {
            if (!outcome.isEmpty() || !toPark.isEmpty()) {
                found += transaction.change(
                        "settle events of " + shard,
                        sql -> new Transitions(sql, schema.dialect(), shard)
                                .settle(outcome, toPark, policy.keeps(sql, shard.channel())));
            }
        }

        @Override
        public void close() {
            if (!ended) {
                part();
                if (!transaction.hasEnded()) {
                    transaction.endUnlessClaimed("release " + shard);
                }
            }
        }

        private void part() {
            ended = true;
            transaction.part();
        }
    }
}
