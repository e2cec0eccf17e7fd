package dev.rappel.modules.host;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.util.Locale;
import java.util.Optional;

/** Arguments of {@code sysctl}. Names follow Ansible where the meaning is the same. */
public record SysctlArguments(
        @Doc("The kernel parameter.") @ExampleValue("vm.swappiness")
        String name,

        @Doc("The parameter's value; required unless `state` is `absent`.") @ExampleValue("10")
        Optional<String> value,

        @Doc("`present`: the file sets the parameter to this value. `absent`: the file does not set it; the running"
                + " kernel keeps its value until the next boot.")
        @DefaultValue("present")
        State state,

        @Doc("The file to edit. Default: `/etc/sysctl.conf` if the host still reads it at boot, otherwise"
                + " `/etc/sysctl.d/99-sysctl.conf`.")
        @ExampleValue("/etc/sysctl.d/50-app.conf")
        Optional<String> sysctlFile,

        @Doc("Whether to apply the value to the running kernel when the file changes.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean reload,

        @Doc("Whether to apply the value to the running kernel even if the file is already correct.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean sysctlSet,

        @Doc("Whether to write a parameter that the running kernel does not have, for example for a kernel module"
                + " that is loaded later.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean ignoreerrors) {

    public SysctlArguments {
        name = name.strip();
        if (!name.matches("[A-Za-z0-9_][A-Za-z0-9_./:@-]*") || name.contains("..")) {
            throw new IllegalArgumentException(
                    "`name` must be a kernel parameter such as vm.swappiness, not `" + name + "`");
        }
        value = value.map(SysctlArguments::number);
        if (state == State.PRESENT && value.filter(text -> !text.isBlank()).isEmpty()) {
            throw new IllegalArgumentException("`value` is required unless `state` is `absent`");
        }
        if (value.filter(text -> text.lines().count() > 1).isPresent()) {
            throw new IllegalArgumentException("`value` must be a single line");
        }
        if (sysctlFile.filter(path -> !path.matches("/[^\\p{Cntrl}]+")).isPresent()) {
            throw new IllegalArgumentException("`sysctl_file` must be an absolute path");
        }
    }

    /** Converts Ansible's boolean spellings to 1 or 0. */
    private static String number(String value) {
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "y", "t" -> "1";
            case "false", "no", "off", "n", "f" -> "0";
            default -> value;
        };
    }

    /** Whether the file should set the parameter. */
    public enum State {
        PRESENT,
        ABSENT
    }

    /** Normalizes whitespace, so that a value can be compared with the kernel's output. */
    public static String plain(String value) {
        return value.strip().replaceAll("\\s+", " ");
    }
}
