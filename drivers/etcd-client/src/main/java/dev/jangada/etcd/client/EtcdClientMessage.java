package dev.jangada.etcd.client;

import dev.jangada.problem.Message;
import dev.jangada.problem.Nature;
import java.util.Set;

/** The messages of this package, in English and Portuguese. */
public enum EtcdClientMessage implements Message {
    NO_ENDPOINT,
    CERTIFICATE_WITHOUT_KEY,
    CERTIFICATE_OVER,
    NOT_ITS_KEY,
    BAD_FILE,
    CANNOT_READ,
    UNKNOWN_HOST,
    NOT_LISTENING,
    NO_ANSWER,
    NO_TLS,
    WANTS_TLS,
    UNTRUSTED,
    UNTRUSTED_BY_SYSTEM,
    WRONG_NAME,
    SERVER_CERTIFICATE_OVER,
    BAD_SERVER_CERTIFICATE,
    CERTIFICATE_WANTED,
    CERTIFICATE_REFUSED,
    BROKEN,
    LOGIN_WANTED,
    LOGIN_WRONG,
    LOGIN_WITHOUT_MAJORITY,
    NOT_PERMITTED,
    TOO_OLD,
    REFUSED_BY_SERVER,
    NO_MEMBER,
    BOTH,
    LEARNER,
    NO_LEADER,
    STREAM_BROKE,
    STREAM_DAMAGED,
    NOTHING_MORE,
    MEMBER_DAMAGED,
    STILL_WAITING,
    TRYING_AGAIN,
    TAKEN_INSTEAD,
    TARGET_EXISTS,
    RECORD_EXISTS,
    DISK_FULL,
    CANNOT_WRITE,
    TAKEN_WITHOUT_LEADER,
    TAKEN_FROM_LEARNER,
    ALARM_CORRUPT,
    ALARM_NOSPACE,
    ALARM_UNKNOWN,
    HASH_DIFFERS,
    NOT_COMPARED,
    HASH_NOT_GIVEN,
    NO_FOLDER,
    KINE;

    @Override
    public Nature nature() {
        return Set.of(
                                UNKNOWN_HOST,
                                REFUSED_BY_SERVER,
                                NOT_LISTENING,
                                NO_ANSWER,
                                NO_LEADER,
                                NO_MEMBER,
                                BROKEN,
                                STREAM_BROKE,
                                STREAM_DAMAGED,
                                LOGIN_WITHOUT_MAJORITY)
                        .contains(this)
                ? Nature.TRANSIENT
                : Nature.LASTING;
    }
}
