package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HiddenContent;
import java.util.Set;

/** Describes how a planned action changes files, directories and links. */
public sealed interface FileEffect extends Effect permits FileEffect.OnPath, PlannedLink {
    /** An effect that only the file modules use. */
    sealed interface OnPath extends FileEffect {}

    /** A directory was created. Missing parents were created with the same permissions. */
    record DirectoryCreated(HostPath path, PathEntry.Owned permissions) implements OnPath {}

    /** The host downloaded or copied a file itself. */
    record Written(HostPath path, PathEntry.RegularFile file) implements OnPath {}

    /**
     * An archive was extracted; only the entry names are known.
     *
     * @param directory the canonical path of the destination
     * @param names the new or changed entries; the contents of a listed directory are new too
     */
    record Unpacked(HostPath directory, Set<String> names) implements OnPath {
        /** Whether extracting the archive creates or changes the given path. */
        public boolean affects(HostPath path) {
            HostPath at = path;
            while (!at.equals(directory) && at.isIn(directory)) {
                if (names.contains(directory.nameOf(at))) {
                    return true;
                }
                at = at.parent();
            }
            return false;
        }
    }

    record PermissionsSet(HostPath path, PathEntry.Owned permissions) implements OnPath, HiddenContent.Restriction {
        private static final int ENTERED_BY_OTHERS = 0001;

        @Override
        public boolean hides(String file) {
            return file.equals(path.text())
                    ? HiddenContent.isPrivate(permissions.mode())
                    : file.startsWith(path.text() + "/") && (permissions.mode() & ENTERED_BY_OTHERS) == 0;
        }
    }

    /**
     * Permissions were set recursively in a directory.
     *
     * @param owner in chown's format, or empty
     */
    record PermissionsSetRecursively(HostPath directory, String owner) implements OnPath {}

    /** The owner and group of a symbolic link itself were set. */
    record LinkOwnerSet(HostPath path, PathEntry.Owned permissions) implements OnPath {}

    /** Existing entries at or below a canonical path may have been changed, but none was created or removed. */
    record Modified(HostPath path) implements OnPath {}

    record Removed(HostPath path) implements OnPath {}

    /** A file was copied at the task's request before it was replaced. The copy's name differs between observations. */
    record BackedUp(HostPath copy) implements OnPath {}

    /** A file was validated at a temporary path and then moved into place. */
    record Moved(HostPath from, HostPath to) implements OnPath {}
}
