package dev.rappel.modules.account;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.util.Optional;
import java.util.regex.Pattern;

/** Arguments of {@code group}. Names follow Ansible where the meaning is the same. */
public record GroupArguments(
        @Doc("The name of the group.") @ExampleValue("app") String name,

        @Doc("The GID. Default: any unused one.") @ExampleValue("1500")
        Optional<Long> gid,

        @Doc("Whether the group should exist (`present`) or not (`absent`).") @DefaultValue("present")
        State state,

        @Doc("Whether a new group is created as a system group.") @DefaultValue("false") @ExampleValue("true")
        boolean system) {

    /**
     * Names that shadow-utils accept unchanged and that cannot be mistaken for an option or a
     * number.
     */
    private static final Pattern NAME = Pattern.compile("(?![0-9]+$)[A-Za-z0-9_][A-Za-z0-9_.-]{0,30}[A-Za-z0-9_.$-]?");

    private static final long MAX_ID = 4_294_967_294L;

    public GroupArguments {
        checkName("name", name);
        gid.ifPresent(number -> checkNumber("gid", number));
    }

    public static void checkName(String argument, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "`" + argument + "` must be a valid user or group name, not `" + name + "`");
        }
    }

    static void checkNumber(String argument, long number) {
        if (number < 0 || number > MAX_ID) {
            throw new IllegalArgumentException("`" + argument + "` must be a number from 0 to " + MAX_ID);
        }
    }

    /** Whether the account should exist. */
    public enum State {
        PRESENT,
        ABSENT
    }
}
