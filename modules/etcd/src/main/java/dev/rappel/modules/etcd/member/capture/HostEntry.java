package dev.rappel.modules.etcd.member.capture;

/**
 * A file or directory on a member's host.
 *
 * @param path the path, with symbolic links resolved
 * @param mode the permission bits
 */
public record HostEntry(String path, Kind kind, int mode, Owner owner, long size) {
    /** The type of an entry, and of a file's content. */
    public enum Kind {
        DIRECTORY,
        /** An ELF executable. */
        BINARY,
        TEXT,
        /** Contains a private key in PEM form. */
        PRIVATE_KEY,
        /** Neither text nor an executable, so it may be a key in another form. */
        OPAQUE,
        UNREADABLE
    }

    /** A user and a group. An ID without a name has its number as its name. */
    public record Owner(String user, long uid, String group, long gid) {
        /** Parses the four fields that start at {@code offset}. */
        static Owner parse(String[] fields, int offset) {
            String uid = fields[offset + 1];
            String gid = fields[offset + 3];
            return new Owner(
                    nameOr(fields[offset], uid),
                    Long.parseLong(uid),
                    nameOr(fields[offset + 2], gid),
                    Long.parseLong(gid));
        }

        private static String nameOr(String name, String id) {
            return name.equals("UNKNOWN") ? id : name;
        }
    }
}
