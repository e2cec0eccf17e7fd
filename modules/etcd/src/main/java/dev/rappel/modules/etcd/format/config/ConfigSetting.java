package dev.rappel.modules.etcd.format.config;

/**
 * One occurrence of an option in a member's configuration.
 *
 * @param name the flag name, regardless of the form
 * @param value the value, expanded as far as possible without systemd; {@code true} for a bare flag
 * @param form how it is set
 * @param location where it is set
 */
public record ConfigSetting(String name, String value, Form form, SettingLocation location) {
    /** The form in which an option is given. */
    public enum Form {
        FLAG,
        VARIABLE,
        KEY
    }

    /** Formats the setting in the syntax of its form. */
    public String written() {
        return switch (form) {
            case FLAG -> "--" + name + "=" + value;
            case VARIABLE -> ReplacementOption.variable(name) + "=" + value;
            case KEY -> name + ": " + value;
        };
    }

    /** Whether a value is free of variables and specifiers, which only systemd can expand. */
    public static boolean isLiteral(String value) {
        return !value.matches(".*[$%].*");
    }
}
