package dev.rappel.cli.command;

import dev.rappel.cli.command.PlayListing.Part;
import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import java.util.EnumSet;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options of {@code ansible-playbook} that make {@code run} report on the playbooks instead of running them. */
@OptionGroup(Heading.PREVIEW)
final class PreviewOptions {
    enum Mode {
        SYNTAX_CHECK,
        LIST,
        DRY_RUN,
        RUN
    }

    @Option(
            names = {"-C", "--check", "--dry-run"},
            description =
                    "Show the plan and change nothing, even with --yes. For a saved plan, check that it is current.")
    private boolean dryRun;

    @Option(names = "--syntax-check", description = "Validate the files as `rappel check` does, without connecting.")
    private boolean syntaxCheck;

    @Option(names = "--list-hosts", description = "List the hosts of each play, without connecting.")
    private boolean listHosts;

    @Option(names = "--list-tasks", description = "List the selected tasks, without connecting.")
    private boolean listTasks;

    @Option(names = "--list-tags", description = "List the tags of the selected tasks, without connecting.")
    private boolean listTags;

    /** As in Ansible, a syntax check overrides the lists, and either overrides {@code --check}. */
    Mode mode() {
        if (syntaxCheck) {
            return Mode.SYNTAX_CHECK;
        } else if (!listed().isEmpty()) {
            return Mode.LIST;
        }
        return dryRun ? Mode.DRY_RUN : Mode.RUN;
    }

    Set<Part> listed() {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        if (listHosts) {
            parts.add(Part.HOSTS);
        }
        if (listTasks) {
            parts.add(Part.TASKS);
        }
        if (listTags) {
            parts.add(Part.TAGS);
        }
        return parts;
    }
}
