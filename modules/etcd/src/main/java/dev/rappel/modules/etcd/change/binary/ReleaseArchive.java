package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import java.util.Optional;

/**
 * A release archive on the control machine.
 *
 * @param url where it was downloaded from, without credentials and query; empty for a local file
 * @param verifiedAgainst the variable or file that has its digest; empty if neither has one
 */
public record ReleaseArchive(FileContent.Local content, Optional<String> url, Optional<String> verifiedAgainst) {
    /** Returns the line of a plan that says where the archive comes from, and how it was verified. */
    public Act notice() {
        String source = url.map("downloaded from "::concat)
                .orElseGet(() -> String.valueOf(content.file().getFileName()));
        String remedy =
                verifiedAgainst.isPresent() ? "" : ": no digest was given, and no SHA256SUMS beside it lists it";
        return Act.quiet(
                Act.Kind.CHECK, "archive", source + ", " + verification() + remedy + "; SHA-256 " + content.sha256());
    }

    String verification() {
        return verifiedAgainst.map("verified against "::concat).orElse("not verified");
    }
}
