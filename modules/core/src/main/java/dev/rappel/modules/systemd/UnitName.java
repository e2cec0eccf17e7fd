package dev.rappel.modules.systemd;

import java.util.regex.Pattern;

/** The syntax of unit names. */
public final class UnitName {
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9:_.@\\\\-]{1,255}");
    private static final Pattern WITH_TYPE =
            Pattern.compile(".*\\.(service|socket|device|mount|automount|swap|target|path|timer|slice|scope)");

    private UnitName() {}

    public static boolean isValid(String name) {
        return VALID.matcher(name).matches();
    }

    /** Appends {@code .service} to a name without a type, as systemctl does. */
    public static String withType(String name) {
        return WITH_TYPE.matcher(name).matches() ? name : name + ".service";
    }
}
