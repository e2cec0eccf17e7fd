package dev.rappel.modules.system;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.util.List;
import java.util.Optional;

/** Arguments of {@code alternatives}. */
public record AlternativesArguments(
        @Doc("The name of the link group.") @ExampleValue("editor")
        String name,

        @Doc("The file that the link should point to.") @ExampleValue("/usr/bin/vim.basic")
        String path,

        @Doc("The path of the link; required for a new group, and for any new alternative on RHEL.")
        @ExampleValue("/usr/bin/editor")
        Optional<String> link,

        @Doc("The alternative's priority. Default for a new one: 50.") @ExampleValue("100")
        Optional<Integer> priority,

        @Doc(
                "`selected`: installed and chosen. `present`: installed. `auto`: installed, and the highest priority is chosen. `absent`: removed.")
        @DefaultValue("selected")
        State state,

        @Doc("The links that follow this one, each with `name`, `link` and `path`.")
        @ExampleValue(
                "[{name: editor.1.gz, link: /usr/share/man/man1/editor.1.gz, path: /usr/share/man/man1/vim.1.gz}]")
        Optional<List<Subcommand>> subcommands) {
    public AlternativesArguments {
        if (!name.matches("[^\\s/-][^\\s/]*")) {
            throw new IllegalArgumentException("`name` must be a name without spaces or `/`");
        }
        link = link.filter(text -> !text.isEmpty());
        if (!path.startsWith("/") || link.filter(text -> !text.startsWith("/")).isPresent()) {
            throw new IllegalArgumentException("`path` and `link` must be absolute paths");
        }
    }

    /** A link that follows the main one. */
    public record Subcommand(
            @Doc("The name of the link.") String name,
            @Doc("The path of the link.") String link,
            @Doc("The file that the link points to.") String path) {}

    /** The desired state of the alternative. */
    public enum State {
        SELECTED,
        PRESENT,
        AUTO,
        ABSENT
    }
}
