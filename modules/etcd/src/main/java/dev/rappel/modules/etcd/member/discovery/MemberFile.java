package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.format.config.BootstrapFile;

/**
 * A file that the member's startup depends on.
 *
 * @param path the real path, so that writing to it preserves symlinks
 * @param text the content; empty if it is not fetched
 * @param mode permission bits in octal
 * @param owner {@code user:group}
 * @param changed when it was last modified or replaced, in seconds since the epoch
 */
public record MemberFile(Role role, String path, String text, String mode, String owner, double changed) {
    /** The purpose of a file for the member. */
    public enum Role {
        UNIT,
        ENVIRONMENT,
        CONFIG,
        /** The static pod manifest that the next start will use. */
        MANIFEST,
        /**
         * A CA bundle, or the source of a systemd credential. These are read only at startup, whereas etcd reloads its
         * own certificate for each handshake.
         */
        TRUSTED,
        /**
         * A wrapper script that starts the member, or a file that it reads. The content is
         * fetched only if it starts a container, or the member is stopped.
         */
        SCRIPT,
        /** A file that the container engine reads, such as an env file. */
        CONTAINER_INPUT,
        /** A symlink or relative name for another file; the text is that file's real path. */
        LINK
    }

    /** Whether a process that was started at this time has missed a change that matters to it. */
    boolean isNewerThan(double started) {
        return changed > started && BootstrapFile.parse(text).isEmpty();
    }

    /** Returns a copy with new content and modification time. */
    public MemberFile with(String now, double when) {
        return new MemberFile(role, path, now, mode, owner, when);
    }
}
