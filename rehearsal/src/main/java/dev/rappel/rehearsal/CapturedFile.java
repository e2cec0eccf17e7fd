package dev.rappel.rehearsal;

import java.util.Optional;

/**
 * A regular file, symbolic link or directory to install on a member's host.
 *
 * @param content present for a regular file
 * @param linkTarget present for a symbolic link
 */
public record CapturedFile(FileAttributes attributes, Optional<Blob> content, Optional<String> linkTarget) {
    public CapturedFile {
        BundleSyntax.require(content.isEmpty() || linkTarget.isEmpty(), "link with content", attributes.path());
        linkTarget.ifPresent(target -> BundleSyntax.line("link target", target));
    }

    public static CapturedFile regular(FileAttributes attributes, Blob content) {
        return new CapturedFile(attributes, Optional.of(content), Optional.empty());
    }

    public static CapturedFile symlink(String path, String target) {
        return new CapturedFile(new FileAttributes(path, 0777, Account.ROOT), Optional.empty(), Optional.of(target));
    }

    public static CapturedFile directory(FileAttributes attributes) {
        return new CapturedFile(attributes, Optional.empty(), Optional.empty());
    }

    public String path() {
        return attributes.path();
    }
}
