package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftGroup;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Groups that an INI file lists as children or sets variables on without defining them. A later file may still define
 * them. For example, a file named {@code groups} is read before a file named {@code hosts} in the same directory.
 */
final class UndefinedGroups {
    /**
     * A reference to an undefined group.
     *
     * @param variables true if the reference sets variables, false if it lists a child
     * @param parents the groups that list it as a child
     */
    record Mention(String name, SourceSpan place, boolean variables, List<DraftGroup> parents) {}

    private final List<Mention> mentions = new ArrayList<>();

    void add(Mention mention) {
        mentions.add(mention);
    }

    /**
     * Links the groups that were eventually defined and reports the rest. Call after the last file.
     */
    void resolve(InventoryDraft draft) {
        Set<String> missing = mentions.stream()
                .map(Mention::name)
                .filter(name -> !draft.defines(name))
                .collect(Collectors.toSet());
        for (Mention mention : mentions) {
            if (missing.contains(mention.name())) {
                report(mention, missing, draft);
            } else {
                mention.parents().forEach(parent -> draft.child(parent, mention.name(), mention.place()));
            }
        }
    }

    private static void report(Mention mention, Set<String> missing, InventoryDraft draft) {
        String name = mention.name();
        Diagnostic undefined = Diagnostic.error(
                InventoryErrorCode.UNDEFINED_GROUP,
                mention.variables()
                        ? "variables are set for group `" + name + "`, which is not defined"
                        : "undefined group `" + name + "`",
                mention.place());
        for (String close : draft.names.closest(name, draft.groups.keySet())) {
            if (!missing.contains(close)) {
                undefined = undefined.help("did you mean `" + close + "`?");
            }
        }
        draft.problems.add(undefined.help("define it with `[" + name + "]`, in this or another file"));
    }
}
