package dev.rappel.ansible.playbook;

import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One use of a role, with its own variables and its dependencies.
 *
 * @param entry the keywords that the role's tasks inherit
 * @param identity equal for two uses that Ansible runs only once
 * @param isFromTask whether {@code import_role} or {@code include_role} names it
 * @param vars the variables from the role's {@code vars} directory
 * @param entryVars the {@code vars} of the entry
 * @param params the other variables of the entry
 */
record RoleUse(
        Role role,
        YamlNode.Mapping entry,
        EntryFiles entryFiles,
        List<Object> identity,
        boolean isFromTask,
        boolean allowsDuplicates,
        List<String> collections,
        List<Layer> defaults,
        List<Layer> vars,
        Layer entryVars,
        Layer params,
        List<RoleUse> dependencies) {

    /** The files to use instead of {@code main}, by directory. */
    record EntryFiles(String tasks, String handlers, String defaults, String vars) {
        static final String MAIN = "main";
        static final EntryFiles DEFAULT = new EntryFiles(MAIN, MAIN, MAIN, MAIN);
    }

    /** Returns the defaults that the whole play sees if the role is public. */
    List<Layer> exportedDefaults() {
        return concat(ofDependencies(RoleUse::exportedDefaults), defaults);
    }

    List<Layer> exportedVars() {
        return concat(ofDependencies(RoleUse::exportedVars), vars);
    }

    /** @param users the roles that depend on or include this one, outermost first */
    VariableStack.RoleLayers layers(List<RoleUse> users) {
        return new VariableStack.RoleLayers(
                concat(ofDependencies(RoleUse::exportedDefaults), of(users, RoleUse::defaults), defaults),
                concat(
                        of(users, user -> concat(List.of(user.entryVars), user.vars)),
                        exportedVars(),
                        List.of(entryVars)),
                concat(of(users, user -> List.of(user.params)), List.of(params)));
    }

    private List<Layer> ofDependencies(Function<RoleUse, List<Layer>> layers) {
        return of(dependencies, layers);
    }

    private static List<Layer> of(List<RoleUse> roles, Function<RoleUse, List<Layer>> layers) {
        return roles.stream().flatMap(role -> layers.apply(role).stream()).toList();
    }

    private static List<Layer> concat(List<Layer> first, List<Layer> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<Layer> concat(List<Layer> first, List<Layer> second, List<Layer> third) {
        return concat(concat(first, second), third);
    }
}
