package dev.jangada.settings.messages;

import dev.jangada.problem.Message;

/** The messages about settings files. The first two arguments of most are the file and the line. */
public enum SettingsMessage implements Message {
    MISSING,
    DENIED,
    /** The file cannot be read: file, reason. */
    UNREADABLE,
    /** The file is not YAML: file, line, reason. */
    NOT_YAML,
    /** There is more than one document: file, line. */
    SECOND_DOCUMENT,
    /** The top level is not a map: file, line. */
    NO_MAP,
    /** An alias: file, line. */
    ALIAS,
    /** A key twice: file, line, key, first line. */
    TWICE,
    /** A key that is not known, and what may be meant: file, line, key, other key. */
    UNKNOWN_KEY,
    /** A key that belongs to another section: file, line, key, the right key. */
    ELSEWHERE,
    /** A key like no other: file, line, key, the keys that there are. */
    UNKNOWN_AMONG,
    /** A password in the file: file, line, key. */
    PASSWORD_HERE,
    /** The password of etcd in the file: file, line, key. */
    ETCD_PASSWORD_HERE,
    /** The password of a host in the file: file, line, key. */
    HOST_PASSWORD_HERE,
    MAIL_PASSWORD_HERE,
    URL_HERE,
    PASSWORD_WITHOUT_TLS,
    /** S3's credentials in the file: file, line, key. */
    S3_CREDENTIALS_HERE,
    /** A key without a value: file, line, key. */
    NO_VALUE,
    /** A value where there should be keys: file, line, key. */
    NO_SECTION,
    /** Keys or a list where there should be one text: file, line, key, example. */
    NO_TEXT,
    NO_WORD,
    /** A number or a boolean where there should be a text: file, line, key, value. */
    UNQUOTED,
    /** Neither a text nor a list of texts: file, line, key, example. */
    NO_LIST,
    /** A command that is not a list of words: file, line, key, example. */
    NO_COMMAND,
    /** Not a whole number above zero: file, line, key. */
    NO_COUNT,
    /** Not a port: file, line, key. */
    NO_PORT,
    /** A key that every map of a list must have: file, line, key. */
    INCOMPLETE_ITEM,
    /** Something else than a list of maps: file, line, key, an example of a name. */
    NO_ITEMS,
    /** A name that two items have: file, line, key, name, first line. */
    SAME_NAME,
    /** A value of the wrong form: file, line, key, value, example. */
    WRONG_FORM,
    PVC_WITHOUT_NAMESPACE,
    /** A web address without s3: before it: file, line, key. */
    S3_MISSING,
    /** The home of another user: file, line, key, value. */
    OTHER_HOME,
    /** A value that has the right form and is still refused: file, line, key, problem. */
    REFUSED_VALUE,
    /** An address that is not a valid URL, as a part of a sentence: value. */
    BAD_ADDRESS,
    /** Two keys of which one is too many: file, line, key, other key, its line. */
    ONE_OF_BOTH,
    /** A key that needs another: file, line, key, other key. */
    NEEDS,
    /** Two problems, one after the other. */
    BOTH,
    /** A file that is named is not there: file, line, key, path. */
    FILE_MISSING,
    /** A file is to be written into a folder that is not there: file, line, key, folder, name of the file. */
    FOLDER_MISSING,
    /** A file that is named may not be read: file, line, key, path. */
    FILE_NOT_READABLE,
    /** A path that is no file: file, line, key, path. */
    NOT_A_FILE,
    /** A secret that others may read: file, line, key, path. */
    FILE_TOO_OPEN,
    /** A program that is not found: file, line, key, program. */
    PROGRAM_MISSING,
    /** A calendar event that systemd refuses: file, line, key, value, what it says. */
    CALENDAR_REFUSED,
    /** A time that does not exist in the night when summer time begins: file, line, key, value. */
    CALENDAR_SKIPPED,
    CALENDAR_WITHOUT_INTERVAL,
    MAX_AGE_TOO_SHORT,
    /** A file belongs to another user, as a part of a sentence: path, owner. */
    BELONGS_TO_OTHER,
    WRITABLE_BY_ALL,
    /** A group can write a file: path, group. */
    WRITABLE_BY_GROUP,
    /** Settings that were found and are not used: file, who else can write them. */
    NOT_USED,
    /** The comment at the top of a new file. */
    BAD_PATH_PATTERN,
    FILE_HEADER,
    NOT_EXTENSIBLE,
    NOT_EXTENDED,
    FEATURE_REPOSITORY,
    FEATURE_RETENTION,
    FEATURE_ETCD,
    FEATURE_HOST_FILES,
    FEATURE_VOLUMES,
    FEATURE_DRILL,
    FEATURE_NOTIFICATIONS,
    FEATURE_METRICS,
    FEATURE_KUBESPRAY,
    FEATURE_ON,
    FEATURE_OFF,
    FEATURE_NEEDS_HOSTS,
    MONTHS_NOT_MINUTES,
    SAME_LOCATION,
    COPY_PASSWORD_HERE,
    FEATURE_COPIES,
    REST_LOGIN_HERE,
    RCLONE_FORM,
    LOCK_PERIOD,
    LOCK_WITHOUT_BUCKET
}
