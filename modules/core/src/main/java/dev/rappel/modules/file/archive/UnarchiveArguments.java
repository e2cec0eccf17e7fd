package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Arguments of {@code unarchive}. Names follow Ansible where the meaning is the same. */
@MutuallyExclusive(
        value = {"src", "host_src"},
        required = true)
@MutuallyExclusive({"include", "exclude"})
public record UnarchiveArguments(
        @InterpretedAs(ArgumentTextKind.FILE)
        @Doc("A local archive: a tar with any compression that the host's tar supports, or a zip, recognized by its"
                + " extension.")
        @ExampleValue("files/app-7.tar.gz")
        Optional<String> src,

        @Doc("The absolute path of an archive on the host. Equivalent to Ansible's `src` with `remote_src: true`.")
        @ExampleValue("/opt/app-7.tar.gz")
        Optional<String> hostSrc,

        @Doc("The absolute path of the destination directory, which must exist.") @ExampleValue("/opt/app")
        String dest,

        @Doc("A path on the host; if it exists, the task is skipped.") @ExampleValue("/opt/app/bin/appd")
        Optional<String> creates,

        @Doc("The owner of the extracted files. Default: as recorded in the archive.") @ExampleValue("app")
        Optional<String> owner,

        @Doc("The group of the extracted files. Default: as recorded in the archive.") @ExampleValue("app")
        Optional<String> group,

        @Doc("The permission bits of the extracted files. New directories also get execute permission wherever they"
                + " are readable. Default: as recorded in the archive.")
        @ExampleValue("\"0644\"")
        Optional<FileMode> mode,

        @Doc("If set, only these entries are extracted.") @DefaultValue("[]") @ExampleValue("[app-7/bin]")
        List<String> include,

        @Doc("Entries to skip.") @DefaultValue("[]") @ExampleValue("[app-7/doc]")
        List<String> exclude,

        @Doc("Additional options for tar.") @DefaultValue("[]") @ExampleValue("[--strip-components=1]")
        List<String> extraOpts,

        @Doc("The time limit for each inspection and for the extraction.") @DefaultValue("30m") @ExampleValue("2h")
        Duration deadline) {

    public UnarchiveArguments {
        new FileOwnership(owner, group, mode);
        HostPath.of("dest", dest);
        creates.ifPresent(path -> HostPath.of("creates", path));
        if (hostSrc.filter(path -> path.contains("://")).isPresent()) {
            throw new IllegalArgumentException(
                    "`src` cannot be a URL: download the archive first with `get_url: {url: …, dest: /opt/app.tar.gz}`"
                            + " and use that path");
        }
        hostSrc.ifPresent(path -> HostPath.of("src", path));
        if (isZip(src.or(() -> hostSrc)) && !extraOpts.isEmpty()) {
            throw new IllegalArgumentException("`extra_opts` is only valid for tar archives, and this is a zip");
        }
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be greater than 0");
        }
    }

    private static boolean isZip(Optional<String> archive) {
        return archive.filter(ArchiveSelection::isZipName).isPresent();
    }

    boolean isZip() {
        return isZip(src.or(() -> hostSrc));
    }

    HostPath directory() {
        return HostPath.of("dest", dest);
    }

    /** The archive's name, for display. */
    String archive() {
        return src.or(() -> hostSrc).orElse("");
    }

    /** Whether the task overrides the archive's ownership or modes. */
    boolean overridesPermissions() {
        return owner.isPresent() || group.isPresent() || mode.isPresent();
    }

    ArchiveSelection selection() {
        return new ArchiveSelection(archive(), isZip(), include, exclude, extraOpts, deadline);
    }
}
