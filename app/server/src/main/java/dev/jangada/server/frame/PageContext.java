package dev.jangada.server.frame;

import dev.jangada.operations.source.CommandHints;
import dev.jangada.server.html.Address;
import dev.jangada.server.http.Request;
import dev.jangada.server.login.Role;
import java.util.Locale;
import java.util.Map;

/**
 * The request for a page, with its user and language.
 *
 * @param request what the browser sent
 * @param format the language and time zone for the answer
 * @param user the name of the person
 * @param role what the person may do
 * @param allowsChanges whether these pages may change something at all
 * @param formKey the secret that every form must send, so that no other site can send one
 */
public record PageContext(
        Request request, LocaleFormat format, String user, Role role, boolean allowsChanges, String formKey) {

    /** The parameter by which a person chooses a language. */
    public static final String LANGUAGE = "lang";

    /** Whether the person may do something that needs a role. Pages ask this before they show a button, and again before they do it. */
    public boolean may(Role needed) {
        return role.includes(needed) && (allowsChanges || Role.VIEW.includes(needed));
    }

    /** This request for the pages of a cluster, whose commands must select it. */
    public PageContext forCluster(CommandHints hints) {
        return new PageContext(request, format.forCluster(hints), user, role, allowsChanges, formKey);
    }

    /** The address of this page, in another language if one is given. */
    public Address here(Locale... language) {
        return address(request, language);
    }

    /** The address of this page in another language. The answer to a form has none: it is that of the page that has sent the form. */
    Address inLanguage(Locale language) {
        return address(request.method().equals("GET") ? request : request.sender(), language);
    }

    /** The address of the page that a request asks for, in another language if one is given. */
    public static Address address(Request request, Locale... language) {
        Address here = Address.of(request.path().toArray(String[]::new));
        for (Map.Entry<String, String> parameter : request.query().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .toList()) {
            if (!parameter.getKey().equals(LANGUAGE)) {
                here = here.with(parameter.getKey(), parameter.getValue());
            }
        }
        for (Locale other : language) {
            here = here.with(LANGUAGE, other.toLanguageTag());
        }
        return here;
    }

    /** Does not contain the secret. */
    @Override
    public String toString() {
        return "PageContext[" + user + ", " + here() + "]";
    }
}
