package dev.rappel.ansible.vars;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.playbook.model.TaskScope.SpareItem;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The variables at one place in a playbook. Each list of layers is in increasing order of precedence.
 *
 * @param taskVars the {@code vars} of the task and of the enclosing blocks and imports
 * @param includeParams the {@code vars} and loop variables of the enclosing dynamic includes
 * @param magic the magic variables that describe the place, and the variables of the task's own loop
 * @param spareItems the enclosing items of lists that are known later
 * @param task the task, which seeds {@code random}; empty for a value that is also evaluated while the playbook is read, such
 *     as the target of an include, because both evaluations must agree
 */
public record VariableStack(
        PlayVariables play,
        RoleLayers role,
        List<Layer> taskVars,
        List<Layer> includeParams,
        List<Layer> magic,
        List<SpareItem> spareItems,
        Optional<SourceSpan> task) {

    /** The variables of the current role, including those of its dependencies and of the roles that use it. */
    public record RoleLayers(List<Layer> defaults, List<Layer> vars, List<Layer> params) {
        public static final RoleLayers NONE = new RoleLayers(List.of(), List.of(), List.of());
    }

    public static VariableStack of(PlayVariables play) {
        return new VariableStack(play, RoleLayers.NONE, List.of(), List.of(), List.of(), List.of(), Optional.empty());
    }

    public VariableStack within(SpareItem item) {
        return new VariableStack(play, role, taskVars, includeParams, magic, append(spareItems, item), task);
    }

    public VariableStack inTask(SourceSpan span) {
        return new VariableStack(play, role, taskVars, includeParams, magic, spareItems, Optional.of(span));
    }

    public VariableStack inRole(RoleLayers layers) {
        return new VariableStack(play, layers, taskVars, includeParams, magic, spareItems, task);
    }

    public VariableStack withTaskVars(Layer layer) {
        return new VariableStack(play, role, append(taskVars, layer), includeParams, magic, spareItems, task);
    }

    public VariableStack withIncludeParams(Layer layer) {
        return new VariableStack(play, role, taskVars, append(includeParams, layer), magic, spareItems, task);
    }

    public VariableStack withMagic(Layer layer) {
        return new VariableStack(play, role, taskVars, includeParams, append(magic, layer), spareItems, task);
    }

    private static <T> List<T> append(List<T> others, T last) {
        return Stream.concat(others.stream(), Stream.of(last)).toList();
    }

    /** Returns the variables on a host, or those that do not depend on one. */
    public HostScope on(Optional<Host> host, NameBindings learned, SecretSink mask) {
        return new HostScope(this, host, learned, mask);
    }

    /** Returns all layers, in Ansible's increasing order of precedence. */
    List<Layer> layers() {
        PlaybookVariables playbook = play.playbook();
        return concat(List.of(
                List.of(Facts.PENDING, HostLayers.CONNECTION_DEFAULTS, play.publicDefaults()),
                role.defaults(),
                List.of(HostLayers.INVENTORY, Facts.LAYER),
                play.own(),
                List.of(play.publicVars()),
                role.vars(),
                taskVars,
                List.of(playbook.included(), HostLayers.ASSIGNED, playbook.pendingFacts()),
                role.params(),
                includeParams,
                List.of(playbook.extra(), play.settings(), HostLayers.MAGIC, play.magic()),
                magic));
    }

    /** Returns the layers that {@code hostvars} has, which are those that do not belong to a play. */
    List<Layer> hostLayers() {
        PlaybookVariables playbook = play.playbook();
        return List.of(
                Facts.PENDING,
                HostLayers.INVENTORY,
                Facts.LAYER,
                playbook.included(),
                HostLayers.ASSIGNED,
                playbook.pendingFacts(),
                playbook.extra(),
                play.settings(),
                HostLayers.MAGIC);
    }

    private static List<Layer> concat(List<List<? extends Layer>> parts) {
        List<Layer> all = new ArrayList<>();
        parts.forEach(all::addAll);
        return all;
    }
}
