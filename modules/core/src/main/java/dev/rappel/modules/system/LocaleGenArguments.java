package dev.rappel.modules.system;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.config.Presence;
import java.time.Duration;
import java.util.List;

/** Arguments of {@code locale_gen}. */
public record LocaleGenArguments(
        @Doc("The locales, as listed in `/etc/locale.gen`.") @ExampleValue("[en_US.UTF-8]")
        List<String> name,

        @Doc("Whether the locales should be available (`present`) or not (`absent`).") @DefaultValue("present")
        Presence state,

        @Doc("The time limit for `locale-gen`.") @DefaultValue("30m") @ExampleValue("1h")
        Duration deadline) {
    public LocaleGenArguments {
        name = CommaSeparated.split(name);
        for (String locale : name) {
            if (!locale.matches("[\\w.@-]+")) {
                throw new IllegalArgumentException("`" + locale + "` is not a locale name such as en_US.UTF-8");
            }
        }
    }
}
