package org.eeoutbox.jpa.operations.view;

import java.util.Locale;

/** Why a row of the overview is as it is. {@link StatusRules} decides which cause applies. */
public enum Cause {
    UNSERVED,
    PAUSED,
    EXTERNAL,
    DESTINATIONS_DIFFER,
    NOT_RUNNING,
    CONSUMER_REMOVED,
    CONSUMER_STOPPED,
    NOT_RECEIVING,
    GROUP_SHARED,
    NAME_SHARED,
    PUBLISHING_FAILS,
    CALLS_HANG,
    TABLES_FAIL,
    ORDER_GAP,
    CIRCUIT_OPEN,
    STALLED,
    BACKLOG,
    BROKER_BACKLOG,
    KEEPS_FAILING,
    UNKNOWN_TYPE,
    WRONG_STORE,
    NEWER_FORMAT,
    REQUESTED_WAIT,
    QUARANTINED,
    NOT_ROLLED_OUT,
    RETRYING,
    REPLAY_NEEDED,
    SEE_CHANNEL,
    SLOW_CALL,
    PAUSE_BYPASSED,
    SEE_CONSUMER,
    NONE;

    /** The name in JSON, which users' scripts read. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
