package dev.rappel.modules.file.path;

import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.ResultBuilder;
import java.util.Optional;

/** The file system entry at a path. */
public sealed interface PathEntry {
    /** The path does not exist. */
    record Absent() implements PathEntry {}

    /**
     * A regular file.
     *
     * @param sha256 empty if not queried
     * @param text the content, only if it is text, within the size limit, and differs from the
     *     desired content
     */
    record RegularFile(Owned owned, long size, Optional<String> sha256, Optional<String> text) implements PathEntry {}

    /** A directory. */
    record Directory(Owned owned) implements PathEntry {}

    /** A symbolic link. */
    record Link(Owned owned, String target) implements PathEntry {}

    /** A device, a socket or a pipe. */
    record Other(Owned owned) implements PathEntry {}

    /**
     * The owner, group and mode of an entry.
     *
     * @param user the owner's name, or the UID if it has no name on the host
     * @param group the group's name, or the GID if it has no name on the host
     * @param mode the twelve permission bits
     */
    record Owned(long uid, long gid, String user, String group, int mode) {
        public Owned mode(int bits) {
            return new Owned(uid, gid, user, group, bits);
        }

        Owned owner(long newUid, String newUser) {
            return new Owned(newUid, gid, newUser, group, mode);
        }

        public Owned group(long newGid, String newGroup) {
            return new Owned(uid, newGid, user, newGroup, mode);
        }

        /**
         * Whether these directory permissions let the user create entries. Group membership is not
         * known here, so the group's permissions are assumed to apply.
         */
        boolean letsWrite(PathState.Account user) {
            int needed = uid == user.uid() ? 0300 : (mode & 0030) == 0030 ? 0030 : 0003;
            return user.isRoot() || (mode & needed) == needed;
        }

        /** Whether the UID or GID stands for a {@link PlannedAccount}, and must not appear in a result. */
        public boolean hasPlaceholderId() {
            return PlannedAccount.isPlaceholder(uid) || PlannedAccount.isPlaceholder(gid);
        }

        /** Adds the fields {@code owner}, {@code group} and {@code mode} to a result. */
        public void addTo(ResultBuilder result) {
            result.put("owner", user).put("group", group).put("mode", FileMode.octal(mode));
        }

        /** The owner in {@code chown}'s format. */
        public String ids() {
            return uid + ":" + gid;
        }
    }

    /** Describes the type of entry for messages. */
    default String noun() {
        return switch (this) {
            case Absent _ -> "nothing";
            case RegularFile _ -> "a file";
            case Directory _ -> "a directory";
            case Link(Owned _, String target) -> "a link to " + target;
            case Other _ -> "a special file";
        };
    }

    /** The {@code state} field of a result. */
    default String state() {
        return switch (this) {
            case Absent _ -> "absent";
            case Directory _ -> "directory";
            case Link _ -> "link";
            case RegularFile _, Other _ -> "file";
        };
    }

    /** The owner, group and mode; empty if the path does not exist. */
    default Optional<Owned> permissions() {
        return switch (this) {
            case Absent _ -> Optional.empty();
            case RegularFile plain -> Optional.of(plain.owned);
            case Directory directory -> Optional.of(directory.owned);
            case Link link -> Optional.of(link.owned);
            case Other other -> Optional.of(other.owned);
        };
    }

    /** The hash of a regular file, if it was queried. */
    default Optional<String> sha256() {
        return Optional.empty();
    }

    /** Returns a copy with different permissions. */
    default PathEntry with(Owned permissions) {
        return switch (this) {
            case Absent absent -> absent;
            case RegularFile plain -> new RegularFile(permissions, plain.size, plain.sha256, plain.text);
            case Directory _ -> new Directory(permissions);
            case Link link -> new Link(permissions, link.target);
            case Other _ -> new Other(permissions);
        };
    }
}
