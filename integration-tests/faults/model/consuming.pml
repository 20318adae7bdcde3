/*
 * How one consumer receives the events of one aggregate on two nodes: from a broker or from the local outbox, through
 * the parking hold and the inbox. README.md says what is modelled and how to check it; each step names the class that it
 * mirrors.
 *
 * A step is one transaction or one message of the broker. Faults are drawn from budgets, so every run ends. The relay
 * that delivers parked copies is taken as outbox.pml proves it: first in, first out, at least once.
 */

c_decl {
	static int setting(const char *name) {
		const char *value = getenv(name);
		return value ? atoi(value) : 0;
	}
	static int arrival(int index) {
		const char *all = getenv("ARRIVALS");
		return !all || index >= strlen(all) ? 0 : all[index] == 'x' ? 9 : all[index] - '0';
	}
};

#define MOST 5    /* records in the topic */
#define ANY  9    /* a record that may hold any message: this makes duplicates, missing and late events */
#define NONE 9    /* no row in outbox_inbox_sequence */

/* Messages 1 to 4 are events with these sequences. Message 5 has the source, id and sequence of one of them, and another
   payload. */
#define TWIN 5
#define EVENT(m) (m == TWIN -> twin : m)
#define STREAM(m) (split != 0 && EVENT(m) > split -> 1 : 0)
#define BASE(m) (STREAM(m) * split) /* what the first event of the stream names as its predecessor */

/* Sets of messages, one bit each. */
#define BIT(m) (1 << (m))
#define UP_TO(m) ((BIT(EVENT(m) + 1) - 1) & ~(BIT(BASE(m) + 1) - 1)) /* the events of its stream up to it */

/* on-failure */
#define QUARANTINE 0
#define RETRY      1
#define SKIP       2
#define NACK       3

/* Copies are numbered from 1 after the records that they are made from. One that is quarantined until an operator retries
   it counts as one that the relay is retrying. */
#define MESSAGE(c) record[c - 1]
#define NO_COPY  0
#define QUEUED   1
#define OUTSIDE  2 /* unordered: it holds nothing back */
#define SKIPPED  3
#define REPLAYED 4

/* What a node does next with the message that it has received. */
#define IDLE 0
#define HOLD 1
#define CALL 2
#define PARK 3
#define ACK  4
#define WAIT 5  /* in place, at the consumer's request */
#define BATCH 6 /* its transaction is open */

/* The mutants: in each, one rule is broken. */
#define COPY_BY_EVENT_ID    1  /* a copy's id is the producer's source and id */
#define ACK_BEFORE_PARK     2  /* the original is acked before its copy is committed */
#define INBOX_SEES_COPY     3  /* the inbox is given the copy's id */
#define NO_HOLD             4  /* an event is delivered although its aggregate has parked ones */
#define OFFSET_FIRST        5  /* Kafka's offset is preferred to the producer's sequence */
#define NO_STAMP            6  /* a lower offset is believed, although the event is stamped later */
#define FIRST_COPY_ONLY     7  /* an event passes the queue if it precedes the first copy */
#define LATE_PASSES         8  /* an event passes the queue although it has a higher offset */
#define LATE_HELD           9  /* the event that closes a gap is held like any other */
#define LATE_QUEUED         10 /* it is called, but parked at the end of the queue if that fails */
#define PLACE_BEFORE_CALL   11 /* the place of its copy is decided before the call */
#define LATE_NOT_EXPECTED   12 /* it is called although the inbox would take any event as the first */
#define FAILED_NOT_EXPECTED 13 /* a failed first event is parked without a row in the inbox */
#define SKIP_NOT_RECORDED   14 /* an operator's skip or discard does not excuse the gap */
#define SKIP_INFERRED       15 /* it lifts the gap check of the next copy, whichever that is */
#define GAP_STAYS           16 /* it excuses the event, but not a gap before it */
#define EARLIER_IGNORED     17 /* it lifts the successor's gap check although an earlier event is parked */
#define DROP_NOT_TOLD       18 /* on-failure=skip leaves the order check where it is */
#define NACK_NOT_AWAITED    19 /* the next event is called before the connector has completed a nack */
#define LOCAL_GAPS          20 /* local events are checked for gaps */
#define COPY_WITHOUT_ROW    21 /* a local event is parked whether or not its row exists */
#define CALL_WITHOUT_ROW    22 /* a local call begins whether or not its row exists */
#define ERASE_COPIES_FIRST  23 /* an erasure deletes the copies before the originals */
#define WAIT_FREES_LANE     24 /* the next event is called while one waits in place */
#define WAIT_USES_ATTEMPT   25 /* on-failure applies to an event whose consumer has only asked for a wait */
#define VERDICT_NOT_COPIED  26 /* a copy is called although its original has failed for good, or has asked for a wait */
#define VERDICT_STICKS      27 /* every delivery of such a copy reports that, and not only the first */
#define BATCH_ACKED_EARLY   28 /* a batch's events are acked as their calls return, before the commit */
#define BATCH_KEEPS_KEYS    29 /* a batch that fails leaves its inbox keys */
#define BATCH_COUNTS        30 /* on-failure applies to the first event of a batch that fails */
#define BATCH_TWICE         31 /* a batch's keys are compared with the inbox, but not with each other */
#define BATCH_NO_HOLD       32 /* a batch is formed although the aggregate has parked events */
#define QUEUE_READ_EARLY    33 /* a claim reads the queue in an earlier snapshot than its rows */
#define QUEUE_NOT_FORGOTTEN 34 /* it still takes the queue for empty after it has parked an event */

/* The settings of a run. */
byte mutant;     /* 0: the design as it is */
byte onFailure;
bool inbox;      /* the consumer is @Idempotent */
bool reject;     /* order=reject */
bool isLocal;    /* the relay calls the consumer; no broker */
bool offsets;    /* the broker is Kafka */
bool competing;  /* the broker gives each message to either node */
bool foreign;    /* the events have no sequence */
bool strict;     /* see MAY_PASS */
byte events;     /* how many the producer has */
byte twin;       /* the event of message 5; 0: there is none */
byte split;      /* events above this one come from a second source; 0: there is none */
byte other;      /* a local event that another deployment takes */

/* Budgets of what may go wrong or comes from outside. */
byte failures, handovers, operations, erasures, recreations;
byte verdicts;   /* calls that fail permanently or ask for a wait */
byte batchSize;  /* 0: no batches */

/* The topic, or the rows of a local channel. */
byte record[MOST];
byte arrivals;   /* how many records a node has received */
byte acked;      /* the records before this one need not be delivered again */
byte recreated;  /* the first record of the present topic */
byte owner;      /* the node that has the partition, or the shard's claim */
byte rows;       /* local events that are not settled */
#define OFFSET(i) ((i) >= recreated -> (i) - recreated : (i))

typedef Node {
	byte phase;
	byte at;       /* the record that it handles */
	byte next;
	bool former;   /* it has lost the partition, and goes on with what it had fetched */
	bool late;     /* of a mutant: what the hold had found */
	byte size;     /* how many records, from 'at' on, its batch has or its ack covers beyond the first */
	byte singly;   /* a batch has failed, and the records before this one are delivered one at a time */
	bool verdict;  /* the copy that it is about to park gets a RecordedFailure */
	byte clear;    /* the rows that its claim has read together with an empty queue, and has yet to deliver */
	bool sawEmpty; /* of a mutant: the queue was empty at some earlier time */
	byte nacked;   /* a record, from 1, whose nack the connector has not completed */
};
Node node[2];

/* The consumer's channel of parked copies. */
byte place[MOST + 1];
byte queue[MOST];
byte queued;
byte calling;        /* copies that the relay has sent */
byte succeeded;      /* copies whose call has succeeded, not yet settled */
byte strays;         /* calls of a relay that has lost its claim */
byte lifted;         /* copies that are being delivered without their previoussequence */
byte marked;         /* copies with a RecordedFailure that no delivery has reported yet */
byte resting;        /* copies that have reported it, and wait for their time or for an operator */
byte recorded;       /* outbox_audit: the events whose copies were skipped or discarded */
bool afterSkip;      /* of a mutant */
bool erasing;

/* outbox_inbox_sequence, by stream. outbox_inbox is the set 'done'. */
byte last[2] = NONE;
byte keys;           /* of a mutant: keys in the inbox that have no effect */

/* What has happened, for the properties. */
byte arrived;
byte done;           /* messages that have taken effect; with the inbox, events */
byte doneSince;      /* events that have taken effect since the last erasure */
byte removed;        /* messages that an operator or a skip setting has removed, and dead letters */
byte excused;        /* events that may come late or never */
byte erased;
byte faulty;         /* messages that have failed alone, other than by asking for a wait */
byte gone;           /* local rows that an operator has discarded or erased */

/* What must never be: one for each promise. */
bool lost, twice, misordered, revived, stuck;
bool early;          /* a copy is called before its time, or after a permanent failure without an operator */

/* Of single steps. */
hidden byte i, j, f, p, all, before, start, parked, b, known, member, good;

#define ME node[n]
#define MINE record[ME.at]
#define IDENTITY(m) (inbox -> EVENT(m) : m)
#define DONE(m) (done & BIT(IDENTITY(m)))
#define EACH(P) (P(1) | P(2) | P(3) | P(4) | P(5))

/* ---- the consumer and its inbox ----------------------------------------------------------------------------------- */

/* Whether the inbox makes the events follow the producer's sequence. The relay does that for local ones. */
#define ENFORCED (reject && !foreign && !isLocal)

/* Without offsets, a redelivery cannot be told from an event that arrives late. */
#define MAY_PASS(m, f) (!offsets && !isLocal && !strict && !foreign && STREAM(m) == STREAM(f) && EVENT(m) < EVENT(f))

/* Promises 2 and 3. */
inline effect(m)
{
	printf("message %d takes effect\n", m);
	twice = inbox && DONE(m);
	before = 0;
	for (i : 0 .. MOST - 1) {
		if
		:: i >= arrivals || IDENTITY(record[i]) == IDENTITY(m) -> break
		:: else -> before = before | BIT(record[i])
		fi
	}
	/* A consumer may start in the middle of a stream, also after an erasure. */
	start = (competing -> 1 : NONE);
	for (i : 0 .. MOST - 1) {
		if
		:: start == NONE && erased == 0 && i < arrivals && STREAM(record[i]) == STREAM(m) -> start = EVENT(record[i])
		:: else
		fi
	}
	for (f : 1 .. (twin == 0 -> 4 : TWIN)) {
		misordered = misordered || ((doneSince & BIT(f)) && STREAM(f) == STREAM(m) && f > EVENT(m));
		if
		:: DONE(m) || DONE(f) || (excused & BIT(EVENT(f))) -> skip
		:: else ->
			if
			:: ENFORCED && STREAM(f) == STREAM(m) && EVENT(f) < EVENT(m) ->
				misordered = misordered || EVENT(f) >= start || (doneSince & UP_TO(f))
			:: !ENFORCED && (before & BIT(f)) && !MAY_PASS(m, f) -> misordered = true
			:: else
			fi
		fi
	}
	done = done | BIT(IDENTITY(m));
	if :: ENFORCED -> doneSince = doneSince | BIT(EVENT(m)) :: else fi;
	assert(!twice);
	assert(!misordered)
}

/* The previoussequence that the inbox sees. A RelayedEvent has none. */
#define NAMED(m) (isLocal && mutant != LOCAL_GAPS -> 0 : EVENT(m) - 1)

/* Arrival, OrderPolicy */
#define CHECKED(m) (reject && !foreign && !DONE(m) && last[STREAM(m)] != NONE)
#define INVERSION(m) (CHECKED(m) && EVENT(m) <= last[STREAM(m)])
#define GAP(m, previous) (CHECKED(m) && previous > last[STREAM(m)])
#define REJECTED(m, previous) (INVERSION(m) || GAP(m, previous))

/* TransactionalInbox.process: the id, the sequence and the effect are one transaction. */
inline process(m, isCopy)
{
	if
	:: inbox && (DONE(m) || (keys & BIT(IDENTITY(m)))) && !(isCopy && mutant == INBOX_SEES_COPY) -> printf("message %d is a duplicate\n", m)
	:: else ->
		effect(m);
		if :: reject && !foreign -> last[STREAM(m)] = EVENT(m) :: else fi
	fi
}

/* InboxTable.miss: an aggregate that the inbox does not know begins with this event. The inbox does that after a failure,
   unless the consumer is @Transactional or an EJB; Hold.expect does it too. */
#define MAY_MISS(m) (ENFORCED && last[STREAM(m)] == NONE)
#define MISS(m) last[STREAM(m)] = EVENT(m) - 1

/* ---- the queue of parked copies ----------------------------------------------------------------------------------- */

/* EventOrder, of the events in two records. */
#define NUMBERED(i, j) (!foreign && STREAM(record[i]) == STREAM(record[j]))
#define LOWER(i, j) (EVENT(record[i]) < EVENT(record[j]))
#define PRECEDES(i, j) (NUMBERED(i, j) && (mutant == OFFSET_FIRST -> OFFSET(i) < OFFSET(j) : LOWER(i, j)))
#define LOWER_OFFSET(i, j) (offsets && OFFSET(i) < OFFSET(j))
#define STAMPED_AFTER(i, j) (mutant != NO_STAMP && (i) > (j))
#define ARRIVED_BEFORE(i, j) (NUMBERED(i, j) -> LOWER(i, j) && (LOWER_OFFSET(i, j) || !offsets || mutant == LATE_PASSES) : \
	LOWER_OFFSET(i, j) && !STAMPED_AFTER(i, j))

/* ParkedQueue.hasLater: sets p to whether the inbox orders the record's event, and it precedes its stream's last copy. */
inline findLater(index)
{
	p = false;
	for (j : 0 .. MOST - 1) {
		if
		:: ENFORCED && j < queued && NUMBERED(index, queue[j] - 1) -> p = PRECEDES(index, queue[j] - 1)
		:: else
		fi
	}
}

/* Hold.arrivedBefore: sets all to whether the record is taken for a redelivery from before the whole queue. */
inline findRedelivery(index)
{
	all = true;
	for (j : 0 .. MOST - 1) {
		if
		:: j < queued && (j == 0 || mutant != FIRST_COPY_ONLY) -> all = all && ARRIVED_BEFORE(index, queue[j] - 1)
		:: else
		fi
	}
}

/* CopyId: sets parked to whether an unpublished copy has the id that the record's would get. */
inline findCopy(index)
{
	parked = false;
	for (j : 0 .. MOST - 1) {
		parked = parked || (place[j + 1] != NO_COPY &&
			(mutant == COPY_BY_EVENT_ID -> EVENT(record[j]) == EVENT(record[index]) :
			 record[j] == record[index] && (j == index || !offsets || (inbox && !foreign))))
	}
}

inline takeOut(c)
{
	j = 0;
	for (i : 0 .. MOST - 1) {
		f = queue[i]; queue[i] = 0;
		if :: f != 0 && f != c -> queue[j] = f; j++ :: else fi
	}
	queued = j;
	marked = marked & ~BIT(c); resting = resting & ~BIT(c);
	place[c] = NO_COPY
}

/* ---- nodes: ChannelSubscriber or LocalDestination, EventDelivery, Hold -------------------------------------------- */

/* Hold.decide, which locks nothing. */
inline hold(n)
{
	findLater(ME.at);
	findRedelivery(ME.at);
	findCopy(ME.at);
	if
	:: queued == 0 || (ME.clear & BIT(MINE)) || mutant == NO_HOLD -> ME.phase = CALL
	:: else ->
		if
		:: p && mutant != LATE_HELD ->
			ME.late = (mutant == PLACE_BEFORE_CALL);
			ME.phase = (parked -> ACK : CALL);
			if /* callEarly */
			:: !parked && MAY_MISS(MINE) && mutant != LATE_NOT_EXPECTED ->
				p = ME.at;
				for (j : 0 .. MOST - 1) {
					if :: j < queued && PRECEDES(queue[j] - 1, ME.at) -> p = queue[j] - 1; break :: else fi
				}
				printf("node %d makes the inbox expect message %d\n", n, record[p]);
				MISS(record[p])
			:: else
			fi
		:: else -> ME.phase = (all -> CALL : PARK)
		fi
	fi;
	if
	:: ME.phase == CALL ->
		printf("node %d calls with message %d\n", n, MINE);
		revived = (gone & BIT(MINE)) != 0;
		assert(!revived)
	:: else -> printf("node %d holds message %d\n", n, MINE)
	fi
}

/* JdbcParking.park: one transaction, which has locked the original's row and the queue's counter. */
inline park(n)
{
	revived = (gone & BIT(MINE)) != 0;
	assert(!revived);
	findLater(ME.at);
	findCopy(ME.at);
	if
	:: parked -> printf("node %d finds message %d parked\n", n, MINE)
	:: else ->
		if :: ME.verdict -> marked = marked | BIT(ME.at + 1) :: else fi;
		if
		:: (mutant == PLACE_BEFORE_CALL -> ME.late : p) && mutant != LATE_QUEUED && mutant != LATE_HELD ->
			printf("node %d parks message %d outside the queue\n", n, MINE);
			place[ME.at + 1] = OUTSIDE
		:: else ->
			printf("node %d parks message %d\n", n, MINE);
			place[ME.at + 1] = QUEUED; queue[queued] = ME.at + 1; queued++
		fi
	fi;
	ME.phase = ACK
}

inline idle(n)
{
	ME.phase = IDLE; ME.at = 0; ME.late = false; ME.size = 0; ME.verdict = false
}

inline receive(n, index)
{
	ME.at = index; ME.phase = HOLD;
	arrived = arrived | BIT(MINE);
	printf("node %d receives message %d (record %d)\n", n, MINE, ME.at);
	if :: ME.at == arrivals -> arrivals++ :: else fi
}

/* on-failure applies. With on-failure=retry that changes nothing. */
inline giveUp(n)
{
	if
	:: onFailure == QUARANTINE -> /* Hold.parkFailed */
		ME.phase = PARK;
		if :: mutant != QUEUE_NOT_FORGOTTEN -> ME.clear = 0 :: else fi;
		if :: MAY_MISS(MINE) && mutant != FAILED_NOT_EXPECTED -> MISS(MINE) :: else fi;
		if :: mutant == ACK_BEFORE_PARK && n == owner -> acked = ME.at + 1 :: else fi
	:: onFailure == SKIP ->
		printf("node %d drops message %d\n", n, MINE);
		removed = removed | (BIT(MINE) & faulty);
		excused = excused | (ENFORCED -> UP_TO(MINE) : BIT(EVENT(MINE)));
		if
		:: ENFORCED && mutant != DROP_NOT_TOLD && (last[STREAM(MINE)] == NONE || last[STREAM(MINE)] < EVENT(MINE)) ->
			last[STREAM(MINE)] = EVENT(MINE)
		:: else
		fi;
		ME.phase = ACK
	:: onFailure == NACK ->
		if :: ME.nacked == 0 -> ME.nacked = ME.at + 1 :: else fi;
		idle(n)
	:: else
	fi
}

/* The last attempt has failed, or the failure is permanent. Only that entitles a skip to remove the event. */
inline failed(n)
{
	if :: onFailure == SKIP -> faulty = faulty | BIT(MINE) :: else fi;
	giveUp(n)
}

/* A batch: the records from ME.at on, in one transaction. The calls are not steps, since nobody sees them before the commit.
   Sets good to whether the inbox accepts all of them, in this order. */
#define MEMBER record[ME.at + b]
inline checkBatch(n)
{
	good = true; known = done; p = last[0]; all = last[1];
	for (b : 0 .. ME.size) {
		member = MEMBER;
		good = good && !REJECTED(member, NAMED(member));
		if :: !DONE(member) && reject && !foreign -> last[STREAM(member)] = EVENT(member) :: else fi;
		done = done | BIT(IDENTITY(member))
	}
	done = known; last[0] = p; last[1] = all
}

inline commitBatch(n)
{
	known = done;
	for (b : 0 .. ME.size) {
		member = MEMBER;
		if
		:: mutant == BATCH_TWICE && !(known & BIT(IDENTITY(member))) -> effect(member)
		:: else -> process(member, false)
		fi
	}
	ME.phase = ACK
}

/* No attempt is counted. The lane's other events go back to wait behind the first. */
inline abortBatch(n)
{
	printf("node %d: the batch is rolled back\n", n);
	if
	:: mutant == BATCH_KEEPS_KEYS -> keys = keys | BIT(IDENTITY(MINE))
	:: else
	fi;
	ME.singly = ME.at + ME.size + 1;
	if :: !isLocal -> ME.next = ME.at + 1 :: else fi;
	ME.size = 0; ME.phase = HOLD;
	if :: mutant == BATCH_COUNTS -> giveUp(n) :: else fi
}

#define HAS_ROW (!isLocal || (rows & BIT(MINE)))
#define MAY_FETCH (ME.phase == IDLE && (ME.nacked == 0 || mutant == NACK_NOT_AWAITED))
#define NEXT (competing -> arrivals : ME.next)
#define READS (!isLocal && (n == owner || competing))
/* A claim delivers what it has read, even a row that a former owner has settled since. */
#define CLAIMED (rows | ME.clear)
#define FIRST_ROW ((CLAIMED & 2) -> 1 : ((CLAIMED & 4) -> 2 : ((CLAIMED & 8) -> 3 : 4)))

proctype Node_(byte n)
{
end:
	do
	/* ChannelSubscriber.onNext. A lane takes one event at a time. */
	:: d_step { MAY_FETCH && (READS || ME.former) && NEXT < arrivals -> p = NEXT; receive(n, p); ME.next++ }
#define PRODUCE(m) \
	:: d_step { MAY_FETCH && READS && NEXT == arrivals && arrivals < MOST && \
			(record[arrivals] == m || (record[arrivals] == ANY && (m <= events || (m == TWIN && twin != 0)))) -> \
		record[arrivals] = m; receive(n, arrivals); ME.next = (competing -> 0 : arrivals) }
	PRODUCE(1) PRODUCE(2) PRODUCE(3) PRODUCE(4) PRODUCE(5)

	/* QueueColumns, EmptyQueues: one answer serves a whole claim. Without this step, each event asks for itself. */
	:: d_step { isLocal && n == owner && ME.phase == IDLE && rows != 0 && ME.clear == 0 && (queued == 0 || ME.sawEmpty) ->
		printf("node %d claims the rows, and finds the queue empty\n", n);
		ME.clear = rows; ME.sawEmpty = false }
	:: d_step { mutant == QUEUE_READ_EARLY && n == owner && ME.phase == IDLE && rows != 0 && queued == 0 && !ME.sawEmpty &&
			ME.clear == 0 && node[1 - n].phase != IDLE ->
		ME.sawEmpty = true }

	/* LocalClaim.send: the relay sends an aggregate's first row. Another deployment settles its own. */
	:: d_step { isLocal && n == owner && ME.phase == IDLE && CLAIMED != 0 && !ME.sawEmpty ->
		if
		:: FIRST_ROW == other -> rows = rows & ~BIT(other); ME.clear = ME.clear & ~BIT(other); excused = excused | BIT(other)
		:: else -> p = FIRST_ROW - 1; arrivals = (p > arrivals -> p : arrivals); receive(n, p)
		fi }

	/* The lane's next event joins the batch. The hold is asked once, for the first. */
#define LAST (ME.at + ME.size)
#define MAY_JOIN (batchSize > ME.size + 1 && ME.at >= ME.singly && LAST + 1 < MOST && \
		((ME.phase == HOLD && HAS_ROW && (queued == 0 || mutant == BATCH_NO_HOLD)) || ME.phase == BATCH))
#define JOIN ME.size++; ME.phase = BATCH; arrived = arrived | BIT(record[LAST]); \
		printf("node %d adds message %d to its batch\n", n, record[LAST]); \
		arrivals = (LAST == arrivals -> arrivals + 1 : arrivals); \
		acked = (mutant == BATCH_ACKED_EARLY && n == owner -> LAST : acked)
	:: d_step { MAY_JOIN && (READS || ME.former) && LAST + 1 < arrivals -> JOIN; ME.next++ }
#define PRODUCE_NEXT(m) \
	:: d_step { MAY_JOIN && READS && LAST + 1 == arrivals && \
			(record[arrivals] == m || (record[arrivals] == ANY && (m <= events || (m == TWIN && twin != 0)))) -> \
		record[arrivals] = m; JOIN; ME.next++ }
	PRODUCE_NEXT(1) PRODUCE_NEXT(2) PRODUCE_NEXT(3) PRODUCE_NEXT(4) PRODUCE_NEXT(5)
	:: d_step { MAY_JOIN && isLocal && n == owner && (rows & BIT(LAST + 2)) && LAST + 2 != other -> JOIN }

	/* The batch commits, or it fails in the inbox, in a call, in the flush or in the commit. */
	:: d_step { ME.phase == BATCH -> checkBatch(n); if :: good -> commitBatch(n) :: else -> abortBatch(n) fi }
	:: d_step { ME.phase == BATCH && failures > 0 -> failures--; abortBatch(n) }

	/* A local delivery ends without an ack or a nack if its row is no longer there. */
	:: d_step { ME.phase == HOLD ->
		if :: HAS_ROW || (ME.clear & BIT(MINE)) || mutant == CALL_WITHOUT_ROW -> hold(n) :: else -> idle(n) fi }
	:: d_step { ME.phase == PARK -> if :: HAS_ROW || mutant == COPY_WITHOUT_ROW -> park(n) :: else -> idle(n) fi }

	/* Caller.call: the call ends. */
	:: d_step { ME.phase == CALL && !REJECTED(MINE, NAMED(MINE)) -> process(MINE, false); ME.phase = ACK }
	:: d_step { ME.phase == CALL && REJECTED(MINE, NAMED(MINE)) && onFailure != RETRY ->
		printf("node %d: the inbox rejects message %d\n", n, MINE);
		stuck = onFailure == SKIP && GAP(MINE, NAMED(MINE)) && (removed & BIT(NAMED(MINE)));
		assert(!stuck);
		failed(n) }
	:: d_step { ME.phase == CALL && failures > 0 ->
		failures--; printf("node %d: message %d fails\n", n, MINE); failed(n) }
	:: d_step { ME.phase == CALL && failures > 0 && MAY_MISS(MINE) && onFailure != QUARANTINE ->
		failures--; printf("node %d: message %d fails, and the inbox notes it\n", n, MINE); MISS(MINE); failed(n) }

	/* Verdict: a permanent failure, and a request to be called later. With parking, the copy records either. */
	:: d_step { ME.phase == CALL && verdicts > 0 ->
		verdicts--; printf("node %d: message %d fails permanently\n", n, MINE);
		ME.verdict = (onFailure == QUARANTINE); failed(n) }
	:: d_step { ME.phase == CALL && verdicts > 0 ->
		verdicts--; printf("node %d: message %d has to wait\n", n, MINE);
		ME.verdict = (onFailure == QUARANTINE);
		if
		:: onFailure == QUARANTINE || mutant == WAIT_USES_ATTEMPT -> giveUp(n)
		:: else -> ME.phase = WAIT
		fi }
	:: d_step { ME.phase == WAIT -> ME.phase = HOLD }
	:: d_step { ME.phase == WAIT && mutant == WAIT_FREES_LANE -> idle(n) }

	/* AckWindow, or the relay's settlement. The broker ignores a former owner. */
	:: d_step { ME.phase == ACK ->
		if
		:: isLocal -> for (b : 0 .. ME.size) { rows = rows & ~BIT(MEMBER); ME.clear = ME.clear & ~BIT(MEMBER) }
		:: !isLocal && n == owner && !competing && ME.nacked == 0 && LAST >= acked -> acked = LAST + 1
		:: else
		fi;
		idle(n) }

	/* The connector completes a nack: it writes a dead letter, or it stops the channel until a restart. */
	:: d_step { ME.nacked != 0 ->
		printf("node %d: record %d becomes a dead letter\n", n, ME.nacked - 1);
		removed = removed | BIT(record[ME.nacked - 1]); excused = excused | BIT(EVENT(record[ME.nacked - 1]));
		ME.nacked = 0 }
	:: d_step { ME.nacked != 0 ->
		printf("node %d: the channel stops, and is restarted\n", n);
		ME.nacked = 0; ME.former = false; ME.next = (n == owner -> acked : 0); idle(n) }

	/* A rebalance, or a claim that ends. Offsets are committed late, so the new owner may begin before the last ack. */
#define TAKE_OVER(index) \
	:: d_step { handovers > 0 && n != owner && MAY_FETCH && index >= recreated && index <= acked -> \
		handovers--; printf("node %d takes over at record %d\n", n, index); \
		node[owner].former = !isLocal; ME.former = false; ME.next = index; ME.clear = 0; owner = n }
	TAKE_OVER(0) TAKE_OVER(1) TAKE_OVER(2) TAKE_OVER(3) TAKE_OVER(4)

	/* The former owner notices, or it has been killed. */
	:: d_step { n != owner && !competing && (ME.former || ME.phase != IDLE) ->
		printf("node %d stops\n", n);
		ME.clear = 0; ME.former = false; ME.next = 0; ME.nacked = 0; idle(n) }

	:: d_step { recreations > 0 && n == owner && ME.phase == IDLE && ME.next == arrivals && arrivals > 0 ->
		recreations--; recreated = arrivals; printf("the topic is recreated\n") }
	od
}

/* The application fires local events. */
proctype Writer()
{
	byte fired;
end:
	do
	:: d_step { isLocal && fired < events -> record[fired] = fired + 1; fired++; rows = rows | BIT(fired) }
	od
}

/* ---- the relay of the parked copies: LocalDestination, CopyDelivery, ParkedCopy ----------------------------------- */

#define DUE(c) (queue[0] == c || place[c] == OUTSIDE || place[c] == REPLAYED)

/* SkippedCopies.excusePredecessor. It looks at the stream's first copy in the queue, and at those outside. */
#define IN_STREAM(c, k) (k < queued && STREAM(MESSAGE(queue[k])) == STREAM(MESSAGE(c)))
#define FIRST(c) (IN_STREAM(c, 0) -> 0 : (IN_STREAM(c, 1) -> 1 : (IN_STREAM(c, 2) -> 2 : (IN_STREAM(c, 3) -> 3 : 4))))
#define EARLIER(c, d) (PRECEDES(d - 1, c - 1) && (last[STREAM(MESSAGE(c))] == NONE || \
	EVENT(MESSAGE(d)) > last[STREAM(MESSAGE(c))]))
#define EARLIER_AT(c, k) (k < queued && k == FIRST(c) && EARLIER(c, queue[k]))
#define EARLIER_OUTSIDE(c, d) (place[d] == OUTSIDE && EARLIER(c, d))
#define HAS_EARLIER(c) (EARLIER_AT(c, 0) || EARLIER_AT(c, 1) || EARLIER_AT(c, 2) || EARLIER_AT(c, 3) || \
	EARLIER_OUTSIDE(c, 1) || EARLIER_OUTSIDE(c, 2) || EARLIER_OUTSIDE(c, 3) || EARLIER_OUTSIDE(c, 4) || EARLIER_OUTSIDE(c, 5))
#define FOLLOWS_SKIP(c) (mutant == SKIP_INFERRED -> afterSkip && queue[0] == c : \
	(recorded & BIT(EVENT(MESSAGE(c)) - 1) & UP_TO(MESSAGE(c))) && (mutant == EARLIER_IGNORED || !HAS_EARLIER(c)) && \
	(mutant != GAP_STAYS || last[STREAM(MESSAGE(c))] + 2 >= EVENT(MESSAGE(c))))
#define WOULD_PASS(c) (!INVERSION(MESSAGE(c)) && (!GAP(MESSAGE(c), NAMED(MESSAGE(c))) || FOLLOWS_SKIP(c)))

/* Delivery.parked: the call ends. Sets p to whether it has succeeded. */
inline processCopy(c)
{
	parked = MESSAGE(c);
	p = !INVERSION(parked) && (!GAP(parked, NAMED(parked)) || (lifted & BIT(c)));
	if :: p -> process(parked, true) :: else fi;
	lifted = lifted & (calling | strays)
}

/* An attempt that fails changes nothing, so only those are made that the inbox would not reject at their start. */
proctype Copy(byte c)
{
end:
	do
	/* RecordedFailure: the first delivery makes no call. Then the time passes, or an operator republishes the copy. */
	:: d_step { DUE(c) && (marked & ~resting & BIT(c)) && mutant != VERDICT_NOT_COPIED ->
		printf("the copy of message %d waits, or is quarantined\n", MESSAGE(c));
		resting = resting | BIT(c);
		if :: mutant != VERDICT_STICKS -> marked = marked & ~BIT(c) :: else fi }
	:: d_step { (resting & ~marked & BIT(c)) -> resting = resting & ~BIT(c) }
	:: d_step { DUE(c) && !((calling | succeeded | resting) & BIT(c)) && WOULD_PASS(c) &&
			(!(marked & BIT(c)) || mutant == VERDICT_NOT_COPIED) ->
		printf("the relay calls with the copy of message %d\n", MESSAGE(c));
		early = (marked & BIT(c)) != 0;
		assert(!early);
		calling = calling | BIT(c);
		if :: FOLLOWS_SKIP(c) -> lifted = lifted | BIT(c) :: else fi }
	:: d_step { (calling & BIT(c)) ->
		calling = calling & ~BIT(c);
		processCopy(c);
		if :: p -> succeeded = succeeded | BIT(c) :: else fi }
	:: d_step { (calling & BIT(c)) && failures > 0 && MAY_MISS(MESSAGE(c)) ->
		failures--; printf("the copy of message %d fails, and the inbox notes it\n", MESSAGE(c));
		calling = calling & ~BIT(c); lifted = lifted & (calling | strays); MISS(MESSAGE(c)) }
	:: d_step { (succeeded & BIT(c)) ->
		succeeded = succeeded & ~BIT(c);
		if
		:: DUE(c) ->
			printf("the relay settles the copy of message %d\n", MESSAGE(c));
			afterSkip = afterSkip && queue[0] != c;
			takeOut(c)
		:: else
		fi }
	/* The other node may then call too. */
	:: d_step { handovers > 0 && (calling & BIT(c)) ->
		handovers--; printf("the relay loses its claim during the call with the copy of message %d\n", MESSAGE(c));
		calling = calling & ~BIT(c); strays = strays | BIT(c) }
	:: d_step { (strays & BIT(c)) -> strays = strays & ~BIT(c); processCopy(c) }
	od
}

/* ---- operators: EventActions, AggregateActions, AggregateScope ---------------------------------------------------- */

#define COPY(c) (place[c] != NO_COPY -> BIT(MESSAGE(c)) : 0)
#define WAITING(c) (place[c] == QUEUED || place[c] == OUTSIDE -> BIT(EVENT(MESSAGE(c))) : 0)
#define WITH_TWIN(set) (set | (set & BIT(TWIN) -> BIT(twin) : 0))

/* The audit row names the producer's event. The operator thereby gives up on what is missing before it. */
inline leaveOut(c)
{
	afterSkip = mutant == SKIP_INFERRED && (afterSkip || queue[0] == c);
	takeOut(c);
	p = MESSAGE(c);
	excused = excused | BIT(EVENT(p)) | (ENFORCED -> UP_TO(p) & ~EACH(WAITING) : 0);
	if :: ENFORCED && mutant != SKIP_NOT_RECORDED -> recorded = recorded | BIT(EVENT(p)) :: else fi
}

inline discard(c)
{
	printf("operator: the copy of message %d is discarded\n", MESSAGE(c));
	removed = removed | BIT(MESSAGE(c));
	leaveOut(c)
}

/* An operation takes the shard's lock, so the claims have ended. */
#define END_CLAIMS node[0].clear = 0; node[1].clear = 0

inline eraseRows()
{
	END_CLAIMS;
	printf("operator: the aggregate's own rows are erased\n");
	gone = gone | rows; removed = removed | rows; excused = excused | rows; rows = 0
}

inline eraseCopies()
{
	printf("operator: the aggregate's copies, audit rows and sequences are erased\n");
	removed = removed | EACH(COPY);
	erased = WITH_TWIN(arrived);
	excused = excused | erased;
	for (p : 1 .. MOST) { takeOut(p) }
	recorded = 0; doneSince = 0; last[0] = NONE; last[1] = NONE
}

proctype Operator()
{
end:
	do
	:: d_step { operations > 0 && queued > 0 ->
		operations--; all = queue[0];
		printf("operator: the copy of message %d is skipped\n", MESSAGE(all));
		leaveOut(all); place[all] = SKIPPED }
#define OPERATE(c) \
	:: d_step { operations > 0 && place[c] != NO_COPY -> operations--; discard(c) } \
	:: d_step { operations > 0 && place[c] == SKIPPED -> \
		operations--; place[c] = REPLAYED; printf("operator: the copy of message %d is replayed\n", MESSAGE(c)) } \
	:: d_step { operations > 0 && (rows & BIT(c)) -> \
		operations--; END_CLAIMS; printf("operator: row %d is discarded\n", c); \
		rows = rows & ~BIT(c); gone = gone | BIT(c); removed = removed | BIT(c); excused = excused | BIT(c) }
	OPERATE(1) OPERATE(2) OPERATE(3) OPERATE(4) OPERATE(5)

	/* An erasure takes several transactions. */
	:: d_step { erasures > 0 && !erasing ->
		erasures--; erasing = true;
		if :: mutant == ERASE_COPIES_FIRST -> eraseCopies() :: else -> eraseRows() fi }
	:: d_step { erasing ->
		erasing = false;
		if :: mutant == ERASE_COPIES_FIRST -> eraseRows() :: else -> eraseCopies() fi;
		revived = (gone & EACH(COPY)) != 0;
		assert(!revived) }
	od
}

/* ---- when nothing more can happen --------------------------------------------------------------------------------- */

/* Only two kinds of copies may need an operator: one that came after later events had passed the order check, and one that
   waits for an event that will not come. */
#define ORPHAN(m) (!isLocal && GAP(m, NAMED(m)) && (BIT(NAMED(m)) & (~WITH_TWIN(arrived) | erased)))

proctype Quiescence()
{
	byte c = 1;
	do
	:: atomic { timeout && c != 0 -> d_step {
		for (c : 1 .. MOST) {
			if :: DUE(c) && (INVERSION(MESSAGE(c)) || ORPHAN(MESSAGE(c))) -> break :: else fi
		}
		if
		:: c <= MOST -> discard(c); c = 1
		:: else ->
			c = 0;
			stuck = EACH(DUE) || rows != 0 || node[owner].phase != IDLE;
			assert(!stuck);
			for (f : 1 .. TWIN) {
				lost = lost || ((arrived & ~removed & ~EACH(COPY) & BIT(f)) && !DONE(f))
			}
			assert(!lost)
		fi } }
	:: c == 0 -> break
	od
}

init
{
	atomic {
		c_code {
			now.mutant = setting("MUTANT");
			now.onFailure = setting("RETRY") ? 1 : setting("SKIP") ? 2 : setting("NACK") ? 3 : 0;
			now.reject = setting("REJECT");
			now.inbox = setting("INBOX") || now.reject || setting("BATCH");
			now.isLocal = setting("LOCAL");
			now.competing = setting("COMPETING");
			now.offsets = !now.isLocal && !now.competing && !setting("NO_OFFSETS");
			now.foreign = setting("FOREIGN");
			now.strict = setting("STRICT");
			now.events = setting("EVENTS");
			now.twin = setting("TWIN");
			now.split = setting("SPLIT");
			now.other = setting("OTHER");
			now.failures = setting("FAILURES");
			now.verdicts = setting("VERDICTS");
			now.batchSize = setting("BATCH");
			now.handovers = setting("HANDOVERS");
			now.operations = setting("OPERATIONS");
			now.erasures = setting("ERASURES");
			now.recreations = setting("RECREATIONS");
			for (int i = 0; i < 5; i++) {
				now.record[i] = arrival(i);
			}
		};
		/* Two nodes cannot agree on which of their events is the first. So with them the consumer has seen one before. */
		if :: competing -> last[0] = 0 :: else fi;
		/* Faults and operators may stop early; otherwise they could hide a state in which nothing else can happen. */
		do
		:: handovers > 0 -> handovers--
		:: operations > 0 -> operations--
		:: erasures > 0 -> erasures--
		:: break
		od;
		run Node_(0);
		run Node_(1);
		run Writer();
		run Copy(1); run Copy(2); run Copy(3); run Copy(4); run Copy(5);
		run Operator();
		run Quiescence()
	}
}
