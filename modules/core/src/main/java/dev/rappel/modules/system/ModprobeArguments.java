package dev.rappel.modules.system;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.config.Presence;
import java.util.List;

/** Arguments of {@code modprobe}. */
public record ModprobeArguments(
        @Doc("The kernel module.") @ExampleValue("br_netfilter")
        String name,

        @Doc("Whether the module should be loaded (`present`) or not (`absent`).") @DefaultValue("present")
        Presence state,

        @Doc("The module's parameters, separated by spaces. A loaded module is not reloaded.")
        @DefaultValue("\"\"")
        @ExampleValue("numdummies=0")
        String params,

        @Doc(
                "`present`: it is also loaded at boot, with `params`. `absent`: such entries are commented out. `disabled`: the boot configuration is left alone.")
        @DefaultValue("disabled")
        Persistence persistent) {
    public ModprobeArguments {
        if (!name.matches("\\w[\\w-]*")) {
            throw new IllegalArgumentException("`" + name + "` is not the name of a kernel module");
        }
        if (!params.matches("\\s*(\\w+=[^\\s\"'\\\\]+\\s*)*")) {
            throw new IllegalArgumentException("`params` must be `name=value` pairs without quotes");
        }
    }

    List<String> parameters() {
        return params.isBlank() ? List.of() : List.of(params.strip().split("\\s+"));
    }

    /** What to do with the boot configuration. */
    public enum Persistence {
        DISABLED,
        PRESENT,
        ABSENT
    }
}
