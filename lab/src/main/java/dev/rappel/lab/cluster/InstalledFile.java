package dev.rappel.lab.cluster;

/**
 * A file to install on a member's host.
 *
 * @param mode the octal mode, such as {@code 0600}
 * @param owner the user name, also used as the group name
 */
record InstalledFile(String path, String mode, String owner, String text) {
    static InstalledFile ofRoot(String path, String text) {
        return new InstalledFile(path, "0644", "root", text);
    }
}
