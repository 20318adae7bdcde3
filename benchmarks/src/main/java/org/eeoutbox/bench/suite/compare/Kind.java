package org.eeoutbox.bench.suite.compare;

import java.util.EnumSet;
import java.util.Set;

/** What can be measured, in the order in which it is; the names are those of the command line and of the JSON file. */
enum Kind {
    /** A backlog of many aggregates leaves. */
    drain,
    /** A backlog of few aggregates leaves. */
    hot,
    /** A backlog of a single aggregate is published. */
    single,
    /** What an event adds to a transaction. */
    capture,
    /** Nothing to do. */
    rest,
    /** Looking for events after many have left. */
    claim,
    /** A larger backlog beside the ordinary one. */
    growth,
    /** From commit to consumer; late, when the servers have compiled most of what they need. */
    latency,
    /** Which threads and statements a backlog keeps busy. */
    profile,
    /** Several servers drain one backlog. */
    relays,
    /** An application's transactions beside a backlog that leaves. */
    interference,
    /** Servers with an application that has the outbox, and without. */
    deployment,
    /** The highest steady rate, and more than that. */
    overload;

    /** Those of a quick run that was not told what to measure. */
    static final Set<Kind> QUICK = EnumSet.range(drain, latency);
}
