package dev.rappel.engine.playbook.read;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/** Reads Ansible's language into the playbook model. The implementation is found with {@link ServiceLoader}. */
public interface AnsibleFrontEnd {

    static AnsibleFrontEnd installed() {
        return ServiceLoader.load(AnsibleFrontEnd.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no AnsibleFrontEnd is installed"));
    }

    /** Reads a playbook, as far as it can be read. */
    Playbook read(SourceText source, Path file, PlaybookContext context, DiagnosticCollector problems);

    /**
     * A native play that lists {@code roles}.
     *
     * @param directory the directory of its playbook
     * @param inventory the inventory with the variables next to the playbook
     * @param tags the tags that its roles inherit
     * @param conditions the conditions on {@code import_playbook}
     */
    record NativePlay(
            YamlNode.Mapping node,
            Path directory,
            Optional<Inventory> inventory,
            List<Host> hosts,
            PlayNames names,
            Set<String> tags,
            List<Expression> conditions) {}

    /** Adds the tasks of a native play's roles, preceded by fact gathering, and returns the roles' handlers. */
    List<TaskSequence.Handler> addRoles(
            NativePlay play, TaskSequence tasks, PlaybookContext context, DiagnosticCollector problems);
}
