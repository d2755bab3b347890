package dev.jangada.kube.model.compare;

import java.util.regex.Pattern;

/** Recognizes names of credentials, such as {@code password}. When in doubt, a name counts as one. */
final class CredentialNames {

    private static final Pattern ANYWHERE = Pattern.compile(
            "(?i)password|passwd|passphrase|passcode|pwd|secret|token"
                    + "|bearer|api[_-]?key|access[_-]?key|private[_-]?key|encryption[_-]?key|credential|creds|dockerconfig|cookie");

    /** Short words that count only at the end of a name: SMTP_PASS, signing-key, tlsKey, basicAuth. */
    private static final Pattern AT_THE_END = Pattern.compile("(?i:pass\\d*|auth|authorization|dsn)$"
            + "|(?:^|[_.-])(?i:pass)(?=[_.-])"
            + "|(?:[_.-](?i:keys?)|[a-z0-9]Keys?)$");

    /** Names that end in "key" but are not credentials. */
    private static final Pattern HARMLESS_KEY =
            Pattern.compile("(?i).*(?:public|primary|foreign|partition|sort|search|cache|topology|label)[_.-]?keys?");

    /** Names that refer to a credential or describe its use. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?i).*(?:name|namespace|ref|path|file|dir|url|mode|seconds|type|policy|enabled)");

    /** Names of rules for credentials, whose values are numbers or durations. */
    private static final Pattern RULE = Pattern.compile("(?i).*(?:length|timeout|lifetime|ttl|attempts)");

    private CredentialNames() {}

    /** Whether the name belongs to a credential or something related. */
    static boolean hasWord(String name) {
        boolean isNamed = ANYWHERE.matcher(name).find()
                || (AT_THE_END.matcher(name).find()
                        && !HARMLESS_KEY.matcher(name).matches());
        return isNamed && !RULE.matcher(name).matches();
    }

    /** Whether the name only refers to a credential. */
    static boolean isReference(String name) {
        return REFERENCE.matcher(name).matches();
    }

    static boolean isCredential(String name) {
        return hasWord(name) && !isReference(name);
    }
}
