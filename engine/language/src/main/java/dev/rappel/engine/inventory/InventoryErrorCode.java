package dev.rappel.engine.inventory;

import dev.rappel.engine.text.DiagnosticCode;

/** Diagnostic codes for inventories and host patterns. */
public enum InventoryErrorCode implements DiagnosticCode {
    /** An inventory, or a file that it needs, is missing or unreadable. */
    NOT_FOUND("R0201"),
    /** An unsupported inventory type: a script, a plugin configuration or TOML. */
    KIND_REFUSED("R0202"),
    /** A file or directory that defines no hosts. */
    NO_HOSTS("R0203"),
    BAD_SECTION("R0204"),
    UNDEFINED_GROUP("R0205"),
    GROUP_CYCLE("R0206"),
    BAD_HOST_NAME("R0207"),
    BAD_RANGE("R0208"),
    BAD_PORT("R0209"),
    BAD_HOST_LINE("R0210"),
    BAD_VARIABLE_LINE("R0211"),
    BAD_VARIABLE_NAME("R0212"),
    /** A {@code #} in a value either starts a comment or becomes part of the value, probably unintentionally. */
    HASH_IN_VALUE("R0213"),
    /** A value that looks like a list or mapping but is read as a string. */
    BROKEN_LITERAL("R0214"),
    BAD_STRUCTURE("R0215"),
    UNKNOWN_KEY("R0216"),
    /** A YAML key that is a number, boolean or null where a name is required. */
    NAME_NOT_TEXT("R0217"),
    /** A variable file that is ignored because another file for the same name takes precedence. */
    SHADOWED_FILE("R0218"),
    BAD_VARS_FILE("R0219"),
    GROUP_AND_HOST("R0220"),
    BAD_PRIORITY("R0221"),
    /** A port is given for a host that was already declared without that port. */
    PORT_IGNORED("R0222"),
    SET_TWICE("R0223"),
    TOO_LARGE("R0224"),
    BAD_CONNECTION("R0225"),
    CONNECTION_REFUSED("R0226"),
    NOT_RENDERED("R0227"),
    BAD_GROUP_NAME("R0228"),
    ENCRYPTED("R0229"),
    /** A setting in {@code ansible.cfg} that is ignored. */
    ANSIBLE_CONFIG("R0237"),
    /** A setting in {@code ansible.cfg} that is invalid, or that cannot be ignored and is not supported. */
    BAD_ANSIBLE_CONFIG("R0238"),
    MISSPELLED_CONNECTION_VARIABLE("R0239"),
    MISSPELLED_SETTING("R0240"),

    EMPTY_PATTERN("R0230"),
    BAD_REGEX("R0231"),
    BAD_POSITION("R0232"),
    AMBIGUOUS_PATTERN("R0233"),
    UNKNOWN_NAME("R0234"),
    NOTHING_SELECTED("R0235"),
    BAD_LIMIT_FILE("R0236");

    private final String id;

    InventoryErrorCode(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }
}
