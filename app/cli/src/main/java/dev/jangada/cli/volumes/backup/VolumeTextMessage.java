package dev.jangada.cli.volumes.backup;

import dev.jangada.problem.Message;

/** The texts of the plan and the result of a volume backup run. */
enum VolumeTextMessage implements Message {
    /** PVCs, dumps. */
    PLAN_SUMMARY,
    PLAN_COLUMNS,
    HELPER_POD,
    PLAN_LIVE,
    /** The command. */
    PLAN_NEXT,
    TITLE_HOOKS,
    TITLE_WARNINGS,
    TITLE_NOT_COVERED,
    TITLE_UNREADABLE,
    TITLE_GAPS,
    PROGRESS_PLANNING,
    /** The current volume, all volumes. */
    PROGRESS_VOLUMES,
    /** PVCs, the duration, the new data, skipped volumes, dumps. */
    RUN_SUMMARY,
    IMAGES_SUMMARY,
    RUN_COLUMNS,
    NUMBER,
    /** The backup, the number of gaps. */
    RUN_PARTIAL,
    /** The backup, the reason. */
    RUN_FAILED,
    TITLE_EXCLUDED_PATHS,
    EXCLUDED_PATHS,
    TITLE_UNPROTECTED
}
