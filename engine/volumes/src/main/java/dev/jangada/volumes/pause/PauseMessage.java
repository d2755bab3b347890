package dev.jangada.volumes.pause;

import dev.jangada.problem.Message;

/** Why a Pod is not paused. */
public enum PauseMessage implements Message {
    PAUSE_OFF,
    PAUSE_WITHOUT_WRITER,
    PAUSE_SEVERAL_WRITERS,
    PAUSE_SEVERAL_NODES,
    PAUSE_OPTED_OUT,
    PAUSE_SYSTEM_POD,
    PAUSE_NEEDS_CONSENT,
    PAUSE_ETCD_NEEDS_CONSENT,
    PAUSE_POD_STARTING,
    PAUSE_HAS_HOOKS,
    PAUSE_STRICT_PROBE,
    LIMIT_OF_PROBE,
    LIMIT_OF_GRACE_PERIOD,
    LIMIT_OF_SENTINEL,
    PAUSE_LEFT_OUT,
    GROUP_OFF,
    GROUP_TOO_LARGE,
    GROUP_LEFT_OUT,
    GROUP_WAS_IDLE,
    GROUP_WAS_SLOW,
    GROUP_NOT_IN_TIME
}
