package dev.jangada.restore;

import java.util.Arrays;

/**
 * A constant with a stable code. Plans, journals and JSON output contain the code, so the constant can be renamed and older files stay
 * readable.
 */
public interface Coded {

    /** The code in JSON output: lower case with dashes. */
    String code();

    /** The code in plans and journals: lower case with underscores. */
    default String storedCode() {
        return code().replace('-', '_');
    }

    /**
     * Finds a constant by its code in a plan or journal.
     *
     * @throws IllegalArgumentException if there is none
     */
    static <E extends Enum<E> & Coded> E parse(Class<E> type, String storedCode) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.storedCode().equals(storedCode))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + type.getSimpleName() + " " + storedCode));
    }
}
