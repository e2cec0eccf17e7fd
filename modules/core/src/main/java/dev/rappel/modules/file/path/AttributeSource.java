package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Step;
import dev.rappel.modules.ScriptFactory;
import java.util.Optional;

/**
 * The file from which new content takes its extended attributes, including its ACL and capabilities.
 *
 * @param owner the owner that the new content has before the task's is applied; changing it drops the capabilities
 * @param isReplaced whether the content replaces this file, and therefore inherits no ACL from its directory
 */
public record AttributeSource(HostPath file, PathEntry.Owned owner, boolean isReplaced) {
    private static final String COPY = ScriptFactory.text(AttributeSource.class, "copy-attributes.sh");

    /** Returns the source of a copy within the host. */
    public static Optional<AttributeSource> copied(HostPath source, PathEntry.Owned owner) {
        return Optional.of(new AttributeSource(source, owner, false));
    }

    /** Returns the file that is about to be replaced; empty unless it is a regular file. */
    public static Optional<AttributeSource> replaced(HostPath file, PathState state) {
        return state.at() instanceof PathEntry.RegularFile old
                ? Optional.of(new AttributeSource(file, old.owned(), true))
                : Optional.empty();
    }

    /** Returns the step that gives a staged file the attributes and its final mode. */
    public Step copyTo(HostPath staged, PathEntry.Owned permissions) {
        return PathChangeSteps.run(
                COPY,
                file.text(),
                staged.text(),
                PathChangeSteps.octal(permissions),
                permissions.ids().equals(owner.ids()) ? "" : permissions.ids(),
                isReplaced ? "1" : "0");
    }
}
