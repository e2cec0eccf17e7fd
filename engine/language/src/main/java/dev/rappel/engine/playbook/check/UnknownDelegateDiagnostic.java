package dev.rappel.engine.playbook.check;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;

/** The diagnostic for a task that is delegated to an unknown host. */
public final class UnknownDelegateDiagnostic {
    private UnknownDelegateDiagnostic() {}

    public static Diagnostic named(String name, SourceSpan place, Inventory inventory) {
        Diagnostic unknown =
                Diagnostic.error(PlaybookErrorCode.UNKNOWN_DELEGATE, "the inventory has no host `" + name + "`", place);
        return DidYouMean.question(
                        name, inventory.hosts().stream().map(Host::name).toList())
                .map(unknown::help)
                .orElse(unknown);
    }
}
