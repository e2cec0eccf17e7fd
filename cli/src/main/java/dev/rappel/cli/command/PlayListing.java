package dev.rappel.cli.command;

import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What {@code --list-hosts}, {@code --list-tasks} and {@code --list-tags} print about one play. A part that was not
 * asked for is absent.
 *
 * @param number the play's position among those of all playbooks, from 1
 */
record PlayListing(
        String playbook,
        int number,
        String title,
        Optional<Hosts> hosts,
        Optional<List<ListedTask>> tasks,
        Optional<List<String>> tags) {

    enum Part {
        HOSTS,
        TASKS,
        TAGS
    }

    /** @param selectedLater whether earlier plays decide which of the hosts take part */
    record Hosts(List<String> names, boolean selectedLater) {}

    record ListedTask(String name, List<String> tags, boolean handler, Optional<Hook> hook) {
        static ListedTask of(Task task) {
            // The name stays as it is written, because its variables may differ by host, or be secret.
            return new ListedTask(
                    CallResolver.title(task, _ -> new NameBindings.Unknown()),
                    task.isHandler() || task.hook().isPresent()
                            ? List.of()
                            : task.tags().stream().sorted().toList(),
                    task.isHandler(),
                    task.hook());
        }
    }

    static List<PlayListing> of(List<Playbook> playbooks, Set<Part> parts) {
        List<PlayListing> listings = new ArrayList<>();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                List<ListedTask> tasks = play.tasks().stream()
                        .filter(task -> !task.scope().isCopy())
                        .sorted(Comparator.comparing(task -> !task.hook().equals(Optional.of(Hook.BEFORE))))
                        .map(ListedTask::of)
                        .toList();
                List<String> tags = tasks.stream()
                        .flatMap(task -> task.tags().stream())
                        .distinct()
                        .sorted()
                        .toList();
                listings.add(new PlayListing(
                        playbook.name(),
                        listings.size() + 1,
                        play.title(),
                        Optional.of(new Hosts(play.hosts(), play.selection().isPresent()))
                                .filter(_ -> parts.contains(Part.HOSTS)),
                        Optional.of(tasks).filter(_ -> parts.contains(Part.TASKS)),
                        Optional.of(tags).filter(_ -> parts.contains(Part.TAGS))));
            }
        }
        return listings;
    }

    List<String> lines(OutputSanitizer style) {
        List<String> lines = new ArrayList<>();
        hosts.ifPresent(listed -> {
            lines.add("  hosts (" + listed.names().size()
                    + (listed.selectedLater() ? ", of which earlier plays select some" : "") + "):");
            listed.names().forEach(host -> lines.add("    " + style.line(host)));
        });
        tasks.ifPresent(listed -> {
            lines.add("  tasks (" + listed.size() + "):");
            listed.forEach(task -> lines.add("    " + style.line(task.name())
                    + (task.handler() ? "   (handler)" : "")
                    + task.hook()
                            .map(hook -> "   (" + hook.keyword() + " hook)")
                            .orElse("")
                    + (task.tags().isEmpty() ? "" : "   tags: " + style.line(String.join(", ", task.tags())))));
        });
        tags.ifPresent(listed ->
                lines.add(listed.isEmpty() ? "  no tags" : "  tags: " + style.line(String.join(", ", listed))));
        lines.addFirst(style.paint(TextStyle.BOLD, "play " + number) + "  " + style.line(title));
        return lines;
    }

    ObjectNode json(Optional<String> cluster, KnownSecrets secrets) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        cluster.ifPresent(name -> line.put("cluster", name));
        line.put("playbook", playbook).put("play", number).put("name", secrets.mask(title));
        hosts.ifPresent(listed -> {
            listed.names().forEach(line.putArray("hosts")::add);
            line.put("hosts_selected_later", listed.selectedLater());
        });
        tasks.ifPresent(listed -> {
            ArrayNode array = line.putArray("tasks");
            for (ListedTask task : listed) {
                ObjectNode node =
                        array.addObject().put("name", secrets.mask(task.name())).put("handler", task.handler());
                task.hook().ifPresent(hook -> node.put("hook", hook.keyword()));
                task.tags().stream().map(secrets::mask).forEach(node.putArray("tags")::add);
            }
        });
        tags.ifPresent(listed -> listed.stream().map(secrets::mask).forEach(line.putArray("tags")::add));
        return line;
    }
}
