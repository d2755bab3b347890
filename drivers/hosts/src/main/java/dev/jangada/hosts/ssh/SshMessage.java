package dev.jangada.hosts.ssh;

import dev.jangada.problem.Message;
import dev.jangada.problem.Nature;

/** The messages about SSH. Callers handle some of them, such as an unknown host key. */
public enum SshMessage implements Message {
    /** The key of a host is not known: name, address, type, fingerprint. */
    HOST_KEY_UNKNOWN,
    /** A host shows another key than before: name, address, type, fingerprint, known line. */
    HOST_KEY_CHANGED,
    /** A host shows a key that is marked as revoked: name, address, type, fingerprint. */
    HOST_KEY_REVOKED,
    /** A host shows another key than that of --host-key: name, address, type, fingerprint. */
    HOST_KEY_NOT_AS_GIVEN,
    BAD_FINGERPRINT,
    /** A known_hosts file cannot be read: reason. */
    KNOWN_HOSTS_UNREADABLE,
    /** An accepted key cannot be remembered: file, reason. */
    KNOWN_HOSTS_NOT_WRITTEN,
    /** A host cannot be reached: name, address, reason. */
    NOT_CONNECTED,
    /** Reason: there is no such address. */
    UNKNOWN_ADDRESS,
    /** Reason: no route. */
    NO_ROUTE,
    /** Reason: no answer: seconds. */
    NO_ANSWER,
    /** Reason: nothing listens. */
    PORT_CLOSED,
    /** Reason: the server is too old. */
    NO_COMMON_ALGORITHM,
    /** Reason: the connection ended at once. */
    BROKEN_OFF,
    /** A host accepts no key: name, address, user. */
    NOT_ACCEPTED,
    /** A host that lets the user in, and runs nothing: name, user, what it says. */
    NO_COMMANDS,
    /** A connection ended while a command was running: name, address. */
    CONNECTION_LOST,
    KEY_OPEN,
    /** A private key cannot be read: file, reason. */
    KEY_UNREADABLE,
    KEY_UNKNOWN_FORM,
    WRONG_PASSPHRASE,
    /** The agent does not answer: socket, reason. */
    NO_AGENT,
    /** Root is needed and the settings do not allow sudo: name, user. */
    SUDO_NOT_ALLOWED,
    /** The inventory wants another way to root: name, method, user. */
    BECOME_OTHER,
    /** sudo refuses without a password, and nobody knows it: name, user, what sudo says. */
    SUDO_NEEDS_PASSWORD,
    /** sudo refuses the password: name, user. */
    SUDO_WRONG_PASSWORD,
    /** sudo does not run the command: name, what it says. */
    SUDO_FAILED,
    /** A configuration file cannot be read: file, reason. */
    CONFIG_UNREADABLE,
    CONFIG_OPEN,
    NO_CONFIG,
    /** An option with an invalid value: where, option. */
    BAD_OPTION,
    UNKNOWN_TOKEN,
    NO_PATH,
    UNSAFE_NAME,
    /** Too many hosts on the way: address. */
    JUMP_LOOP,
    /** A ProxyCommand that is not a jump: where. */
    PROXY_COMMAND,
    /** RevokedHostKeys: where. */
    REVOKED_KEYS,
    /** An option that would turn off the check of host keys: where, option. */
    UNSAFE_OPTION,
    /** An option that is not followed: where, option. */
    IGNORED_OPTION,
    /** A keyboard-interactive prompt has no answer: name, address, user, prompt. */
    LOGIN_NEEDS_ANSWER,
    /** A host refuses a password or code: name, address, user. */
    PASSWORD_NOT_ACCEPTED,
    /** A user certificate did not help: its ID, host, reason. */
    USER_CERTIFICATE,
    /** A host certificate does not identify its host: name, reason. */
    HOST_CERTIFICATE,
    /** Reason: time. */
    CERTIFICATE_EXPIRED,
    /** Reason: its validity starts later. */
    CERTIFICATE_NOT_YET_VALID,
    /** Reason: the host refuses it: principals. */
    CERTIFICATE_REJECTED,
    /** Reason: principals, the expected name. */
    CERTIFICATE_OTHER_NAME,
    /** Reason: the CA's key. */
    CERTIFICATE_OTHER_AUTHORITY,
    /** Reason: anything else. */
    CERTIFICATE_INVALID,
    /** sudo is not installed: name, user. */
    SUDO_MISSING,
    /** sudoers has requiretty: name, user. */
    SUDO_REQUIRES_TTY,
    /** Includes are nested too deeply: where. */
    INCLUDE_LOOP,
    /** An option under a Match that cannot be evaluated: where, option. */
    UNDECIDED_MATCH,
    /** CanonicalDomains is set: where, host. */
    CANONICAL_DOMAINS,
    PUBLIC_KEY_WITHOUT_AGENT,
    SERVER_KEY_UNKNOWN;

    @Override
    public Nature nature() {
        return this == NO_ANSWER ? Nature.TRANSIENT : Nature.LASTING;
    }
}
