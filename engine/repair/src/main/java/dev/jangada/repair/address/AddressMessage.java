package dev.jangada.repair.address;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.List;

/** The messages of this package. */
enum AddressMessage implements Message {
    CHANGED,
    CHANGED_REMEDY,
    NOW_HAS,
    ETCD_EXITED,
    MISSING,
    MISSING_REMEDY,
    LACKS,
    SEVERAL,
    IN_INVENTORY,
    NO_NETWORK,
    NOT_ON_HOST,
    STILL_CONFIGURED,
    IDLE_LINK,
    MANAGEMENT_NETWORK,
    PEER_URL,
    PEER_URL_REMEDY,
    LISTED_AS,
    MEMBERS_UNREAD,
    DECIDE_FIRST,
    AMBIGUOUS,
    NO_CA_KEY,
    STOP_TITLE,
    STOP,
    REWRITE_TITLE,
    REWRITE,
    FILE_GONE,
    AFTERWARDS,
    DATA_TITLE,
    DATA,
    DATA_REPLACED,
    START_TITLE,
    START,
    DATA_STAYS,
    PEER_URLS_TITLE,
    PEER_URLS,
    PEER_URLS_STAY,
    WAIT_QUORUM,
    WAIT_API,
    CONFIG_MAPS_TITLE,
    CONFIG_MAPS,
    CONFIG_MAPS_STAY;

    LocalizedMessage of(Object... arguments) {
        return new LocalizedMessage(this, List.of(arguments));
    }
}
