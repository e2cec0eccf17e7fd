package dev.rappel.rehearsal;

/**
 * The location, mode and owner of a file.
 *
 * @param path absolute and normalized
 * @param mode the permission bits, such as {@code 0644}
 */
public record FileAttributes(String path, int mode, Account owner) {
    public FileAttributes {
        BundleSyntax.path("path", path);
        BundleSyntax.require(mode >= 0 && mode <= 07777, "mode", Integer.toOctalString(mode));
    }
}
