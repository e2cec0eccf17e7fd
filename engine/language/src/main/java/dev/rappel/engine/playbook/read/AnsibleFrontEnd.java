package dev.rappel.engine.playbook.read;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;

/** Reads Ansible's language into the playbook model. The implementation is found with {@link ServiceLoader}.
 * One instance must read all playbooks of a run, so that the values which their tasks store have distinct names. */
public interface AnsibleFrontEnd {

    static AnsibleFrontEnd installed() {
        return ServiceLoader.load(AnsibleFrontEnd.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no AnsibleFrontEnd is installed"));
    }

    /**
     * Reads a playbook, as far as it can be read.
     *
     * @param knownTags receives the tags of its tasks
     */
    Playbook read(
            SourceText source,
            Path file,
            PlaybookContext context,
            Consumer<String> knownTags,
            DiagnosticCollector problems);

    /**
     * A native play that lists {@code roles}.
     *
     * @param directory the directory of its playbook
     * @param inventory the inventory with the variables next to the playbook
     * @param tags the tags that its roles inherit
     * @param conditions the conditions on {@code import_playbook}
     * @param handlerNames the names of the play's own handlers, which hide those of its roles
     */
    record NativePlay(
            YamlNode.Mapping node,
            Path directory,
            Optional<Inventory> inventory,
            List<Host> hosts,
            PlayNames names,
            Strategy strategy,
            Set<String> tags,
            List<Expression> conditions,
            Set<String> handlerNames) {}

    /** Adds the tasks of a native play's roles, preceded by fact gathering, and returns the roles' handlers. */
    List<TaskSequence.Handler> addRoles(
            NativePlay play,
            TaskSequence tasks,
            PlaybookContext context,
            Consumer<String> knownTags,
            DiagnosticCollector problems);
}
