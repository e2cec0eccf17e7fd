package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.TaskContext;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.PlayVariables;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.playbook.read.AnsibleFrontEnd;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Expands the {@code roles} of a native play. */
final class NativePlayRoles {
    private static final Set<VariableOrigin.Kind> OF_PLAY =
            Set.of(VariableOrigin.Kind.DEFAULTS, VariableOrigin.Kind.PLAY, VariableOrigin.Kind.PLAY_FILE);

    private NativePlayRoles() {}

    static List<TaskSequence.Handler> add(AnsibleFrontEnd.NativePlay play, TaskSequence tasks, PlaybookState playbook) {
        SourceSpan span = Nodes.start(play.node());
        Path directory = play.directory().toAbsolutePath().normalize();
        playbook.variables().bridge().addPlaybookDirectory(directory);
        PlayVariables variables = new PlayVariables(
                playbook.variables(), play.inventory(), MagicVariables.ofRun(playbook.context(), directory));
        variables.add(nativeVariables(play.names()));
        YamlNode tags = new YamlNode.Sequence(
                play.tags().stream()
                        .<YamlNode>map(tag -> Nodes.string(tag, span))
                        .toList(),
                span);
        Keywords keywords = Keywords.NONE
                .with(Nodes.only(play.node(), entry -> entry.key().text().startsWith("become")))
                .with(new YamlNode.Mapping(List.of(new YamlNode.Entry(Nodes.string("tags", span), tags)), span));
        List<ConditionalInclude> imported = play.conditions().isEmpty()
                ? List.of()
                : List.of(new ConditionalInclude(
                        playbook.newKey(span), play.conditions(), play.names().scopeWith(List.of())));
        ExpansionPoint place = new ExpansionPoint(
                        new TaskContext(VariableStack.of(variables), keywords, imported),
                        List.of(),
                        List.of(),
                        false,
                        new PlayOutput(tasks))
                .inFile(directory.resolve(
                        String.valueOf(Path.of(span.source().name()).getFileName())));
        TaskExpander expander = new TaskExpander(
                playbook,
                new StaticValues(play.hosts(), playbook.variables().assigned()),
                directory,
                play.strategy().rolls());
        List<RoleUse> roles = expander.roles().load(Nodes.elements(play.node(), "roles"), place);
        String name = Nodes.get(play.node(), "name").map(String::valueOf).orElse("");
        variables.describe(
                MagicVariables.ofPlay(name, play.hosts(), Optional.empty(), play.strategy(), roles, expander.meta()));
        if (Nodes.get(play.node(), "gather_facts")
                .filter(flag -> Nodes.is(flag, false))
                .isEmpty()) {
            expander.gatherFacts(place, play.node());
        }
        roles.forEach(role -> expander.roles().addHandlers(role, place));
        roles.forEach(role -> expander.roles().expand(role, place));
        expander.roles().handlers().hide(play.handlerNames());
        return expander.roles().handlers().build();
    }

    /** Returns the play's own variables and secrets, with the values that they have for its native tasks. */
    private static Layer nativeVariables(PlayNames names) {
        return new Layer() {
            @Override
            public Optional<Binding> find(String name, HostScope scope) {
                return scope.host().filter(host -> isNative(name, host)).flatMap(host -> switch (scope.evaluateNatively(
                        names.scopeWith(List.of()), host, name)) {
                    case NameBindings.Known(Value value) -> Optional.of(new Binding.Known(value));
                    case NameBindings.Unknown _ -> Optional.of(new Binding.Unknown(name));
                    case NameBindings.Absent _ -> Optional.empty();
                });
            }

            private boolean isNative(String name, Host host) {
                return names.secrets().contains(name)
                        || names.vars(host)
                                .find(name)
                                .filter(found -> OF_PLAY.contains(found.origin().kind()))
                                .isPresent();
            }

            @Override
            public Collection<String> names(HostScope scope) {
                return scope.host().map(host -> names.vars(host).all().keySet()).orElse(Set.of());
            }
        };
    }
}
