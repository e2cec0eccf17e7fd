package dev.rappel.cli.session;

import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.plan.check.DelegatedHosts;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Derives the settings of a local connection from the plays that use it. */
final class LocalConnections {
    private LocalConnections() {}

    static SshTarget.Local settings(String host, List<Play> plays, Inventory inventory, DiagnosticCollector problems) {
        return new SshTarget.Local(directory(host, plays, inventory, problems), isExclusive(host, plays, inventory));
    }

    /**
     * The control machine is locked only if it is a subject of the run. As a helper of other hosts it is not, since runs
     * on different clusters would exclude each other.
     */
    private static boolean isExclusive(String host, List<Play> plays, Inventory inventory) {
        List<String> targets =
                plays.stream().flatMap(play -> play.hosts().stream()).distinct().toList();
        return targets.contains(host) && (inventory.lists(host) || targets.size() == 1);
    }

    /** Returns the directory of the playbook, as in Ansible. A connection has only one, so the first play decides. */
    private static Path directory(String host, List<Play> plays, Inventory inventory, DiagnosticCollector problems) {
        if (plays.stream().map(LocalConnections::directory).distinct().count() == 1) {
            return directory(plays.getFirst());
        }
        List<Play> users =
                plays.stream().filter(play -> uses(play, host, inventory)).toList();
        Path first = directory((users.isEmpty() ? plays : users).getFirst());
        users.stream()
                .filter(play -> !directory(play).equals(first))
                .findFirst()
                .ifPresent(play -> problems.add(Diagnostic.warning(
                                InventoryErrorCode.BAD_CONNECTION,
                                "this play's tasks on `" + host + "` run in " + first
                                        + ", the directory of an earlier playbook",
                                play.span())
                        .help("use absolute paths or `chdir` in these tasks")));
        return first;
    }

    private static boolean uses(Play play, String host, Inventory inventory) {
        return play.hosts().contains(host)
                || DelegatedHosts.of(List.of(new Playbook("", List.of(play))), inventory, new DiagnosticCollector())
                        .hosts()
                        .containsKey(host);
    }

    private static Path directory(Play play) {
        Path file = LocalPaths.of(play.span().source().name()).toAbsolutePath().normalize();
        return Objects.requireNonNullElse(file.getParent(), file);
    }
}
