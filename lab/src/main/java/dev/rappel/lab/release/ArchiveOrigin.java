package dev.rappel.lab.release;

/**
 * The origin of an archive. The origin matters when a test result must apply to the official binaries, because a
 * local build uses the same sources but is not byte-identical.
 *
 * @param kind the kind of source
 * @param from a human-readable source: a directory, URL, compiler or package
 */
public record ArchiveOrigin(Kind kind, String from) {
    /** The kinds of source. */
    public enum Kind {
        /** Downloaded from etcd's official releases and verified against the published checksum. */
        OFFICIAL("downloaded from"),
        /** Downloaded from the user's mirror and verified against the mirror's checksum. */
        MIRROR("downloaded from"),
        /** Copied from a directory specified by the user. */
        FOLDER("copied from"),
        /** Compiled on this machine from etcd's published Go modules. */
        BUILT("built from etcd's Go modules with"),
        /** Repacked from Debian's packages, which include Debian's patches. */
        DEBIAN("repacked from"),
        /** Added to the store manually. */
        BY_HAND("put into");

        private final String verb;

        Kind(String verb) {
            this.verb = verb;
        }
    }

    /** Whether the archive was verified to be the one that etcd published. */
    public boolean official() {
        return kind == Kind.OFFICIAL;
    }

    @Override
    public String toString() {
        return kind.verb + " " + from;
    }
}
