package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Loads roles with their variables and dependencies. */
record RoleLoader(RoleFinder finder, PlaybookState playbook, StaticValues statics) {

    /** Loads a role that a play lists or another role depends on. */
    RoleUse load(YamlNode node, ExpansionPoint place) throws Refusal {
        return load(node, place, place.role().map(RoleUse::role), List.of());
    }

    private RoleUse load(YamlNode node, ExpansionPoint place, Optional<Role> user, List<Path> dependents)
            throws Refusal {
        YamlNode.Mapping entry = node instanceof YamlNode.Mapping mapping ? mapping : Nodes.emptyMapping(node.span());
        YamlNode name = node instanceof YamlNode.Scalar
                ? node
                : Nodes.get(entry, "role")
                        .or(() -> Nodes.get(entry, "name"))
                        .orElseThrow(() -> Refusal.malformed("this entry names no role", Nodes.start(node)));
        Role role = finder.find(
                statics.importedName(Templates.of(name), name, place.variables()),
                user,
                place.collections(),
                name.span());
        if (dependents.contains(role.path())) {
            throw new Refusal(Diagnostic.error(
                    PlaybookErrorCode.INCLUDE_CYCLE, "role `" + role.name() + "` depends on itself", name.span()));
        }
        Predicate<YamlNode.Entry> isKeyword =
                one -> Keywords.OF_ROLES.contains(one.key().text());
        return load(
                role,
                Nodes.only(entry, isKeyword),
                Nodes.only(
                        entry, isKeyword.negate().and(one -> !one.key().text().equals("role"))),
                Optional.empty(),
                place,
                dependents);
    }

    /** Loads the role of an {@code import_role} or {@code include_role}. */
    RoleUse load(
            String name, RoleUse.EntryFiles entryFiles, YamlNode.Mapping task, ExpansionPoint place, SourceSpan span)
            throws Refusal {
        Role role = finder.find(name, place.role().map(RoleUse::role), place.collections(), span);
        return load(
                role,
                Nodes.only(task, one -> one.key().text().equals("vars")),
                Nodes.emptyMapping(span),
                Optional.of(entryFiles),
                place,
                List.of());
    }

    /** @param fromTask the files that a task asks for; empty for a role that a play or another role lists */
    private RoleUse load(
            Role role,
            YamlNode.Mapping entry,
            YamlNode.Mapping params,
            Optional<RoleUse.EntryFiles> fromTask,
            ExpansionPoint place,
            List<Path> dependents)
            throws Refusal {
        playbook.variables().factMentions().addHome(role.path());
        if (role.collection().isEmpty()) {
            playbook.variables().bridge().addRoleDirectory(role.path());
        }
        RoleUse.EntryFiles entryFiles = fromTask.orElse(RoleUse.EntryFiles.DEFAULT);
        YamlNode.Mapping meta = metadata(role, "main").orElse(Nodes.emptyMapping(entry.span()));
        List<Path> chain =
                Stream.concat(dependents.stream(), Stream.of(role.path())).toList();
        List<RoleUse> dependencies = new ArrayList<>();
        for (YamlNode dependency : Nodes.elements(meta, "dependencies")) {
            dependencies.add(load(dependency, place, Optional.of(role), chain));
        }
        playbook.checkLocal(YamlFiles.definitions(entry));
        playbook.checkLocal(YamlFiles.definitionsIn(params));
        Value identifying = UntypedDecoder.fromNode(Nodes.only(
                entry, one -> Set.of("when", "tags", "vars").contains(one.key().text())));
        return new RoleUse(
                role,
                entry,
                entryFiles,
                List.of(role.path(), fromTask, identifying, UntypedDecoder.fromNode(params)),
                fromTask.isPresent(),
                Nodes.get(meta, "allow_duplicates")
                        .filter(flag -> Nodes.is(flag, true))
                        .isPresent(),
                Nodes.elements(meta, "collections").stream()
                        .map(String::valueOf)
                        .toList(),
                variables(role, "defaults", entryFiles.defaults(), entry.span()),
                variables(role, "vars", entryFiles.vars(), entry.span()),
                YamlFiles.variables(entry),
                Layer.of(YamlFiles.definitionsIn(params)),
                dependencies);
    }

    /** Returns a file of the role's {@code meta} directory. */
    Optional<YamlNode.Mapping> metadata(Role role, String name) throws Refusal {
        Optional<Path> file = role.file("meta", name);
        Optional<YamlNode> root = file.isPresent() ? playbook.files().document(file.get()) : Optional.empty();
        return root.isPresent() ? Optional.of(Nodes.mapping(root.get(), "a role's metadata")) : Optional.empty();
    }

    private List<Layer> variables(Role role, String directory, String name, SourceSpan span) throws Refusal {
        List<Layer> layers = new ArrayList<>();
        for (Path file : role.variableFiles(directory, name)) {
            layers.add(playbook.files().variables(file));
            playbook.checkLocal(playbook.files().definitions(file));
        }
        if (layers.isEmpty() && !name.equals(RoleUse.EntryFiles.MAIN)) {
            throw new Refusal(YamlFiles.missing(role.path().resolve(directory) + "/" + name, span));
        }
        return layers;
    }
}
