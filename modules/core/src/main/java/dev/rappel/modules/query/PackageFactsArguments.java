package dev.rappel.modules.query;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.modules.CommaSeparated;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Arguments of {@code package_facts}. */
public record PackageFactsArguments(
        @Doc(
                "The package managers to try in order: `auto`, `apt` or `rpm`. `dnf`, `dnf5`, `yum` and `zypper` mean `rpm`.")
        @DefaultValue("[auto]")
        List<String> manager,

        @Doc("Whether to list the packages of the `first` manager that has any, or of `all`.") @DefaultValue("first")
        Strategy strategy,

        @Doc("The timeout of the query.") @DefaultValue("1m")
        Duration deadline) {

    /** Which of the managers are queried. */
    public enum Strategy {
        FIRST,
        ALL
    }

    public PackageFactsArguments {
        var _ = resolve(manager);
    }

    /** Returns the managers to try, without aliases. As in Ansible, `auto` comes last. */
    static List<String> resolve(List<String> written) {
        return CommaSeparated.split(written).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .sorted((a, b) -> Boolean.compare(a.equals("auto"), b.equals("auto")))
                .flatMap(name -> switch (name) {
                    case "auto" -> Stream.of("apt", "rpm");
                    case "apt" -> Stream.of("apt");
                    case "rpm", "dnf", "dnf5", "yum", "zypper" -> Stream.of("rpm");
                    default ->
                        throw new IllegalArgumentException(
                                "the package manager `" + name + "` is not supported; use `auto`, `apt` or `rpm`");
                })
                .distinct()
                .toList();
    }
}
