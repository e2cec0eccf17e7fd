package dev.rappel.ansible.modules.file.archive;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.archive.ArchiveListing;
import dev.rappel.modules.file.archive.ArchiveSelection;
import dev.rappel.modules.file.archive.Extraction;
import dev.rappel.modules.file.download.Download;
import dev.rappel.modules.file.path.HostPath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An archive that has been found and listed.
 *
 * @param local the file to upload, if the archive is local
 * @param download the request for exactly the listed content, if the archive is a URL
 */
record ArchiveSource(
        ArchiveSelection selection,
        ArchiveListing listing,
        Optional<FileContent.Local> local,
        Optional<Download> download) {
    private static final String LIST_URL = ScriptFactory.text(ArchiveSource.class, "list-url.sh");
    private static final Pattern SELF_CONTAINED_OPTION =
            Pattern.compile("--no-same-(owner|permissions)|--strip(-components)?(=\\d+)?|\\d+");
    private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};

    /** Lists a local archive; empty if the file does not exist. */
    static Optional<ArchiveSource> local(AnsibleUnarchiveArguments args) throws Failure, InterruptedException {
        Path file = Path.of(args.src());
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            ArchiveSelection selection =
                    select(args, args.src(), Arrays.equals(in.readNBytes(ZIP_MAGIC.length), ZIP_MAGIC));
            FileContent.Local content = new FileContent.Local(file, LocalFileDigest.of(file), Files.size(file));
            return Optional.of(new ArchiveSource(
                    selection, ArchiveListing.listLocal(selection, content), Optional.of(content), Optional.empty()));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read " + file)
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    private record CachedListing(ArchiveListing listing) implements AutoCloseable {
        @Override
        public void close() {}
    }

    /**
     * Lists an archive on the host. That decompresses it twice, so a run reuses the listing of its plan.
     *
     * @param version changes whenever the file is written or replaced
     */
    static ArchiveSource onHost(HostAccess host, AnsibleUnarchiveArguments args, boolean zip, String version)
            throws Failure, InterruptedException {
        ArchiveSelection selection = select(args, args.src(), zip);
        Script script = selection.listing(args.src()).withImpact(Script.Impact.NONE);
        // An option may name a file with patterns, which can change on its own.
        boolean isReusable = selection.extraOpts().stream().allMatch(SELF_CONTAINED_OPTION.asMatchPredicate());
        CachedListing cached = host.connectionCache()
                .get(
                        selection,
                        version,
                        CachedListing.class,
                        _ -> isReusable,
                        () -> new CachedListing(ArchiveListing.of(selection, host.run(script))));
        return new ArchiveSource(selection, cached.listing(), Optional.empty(), Optional.empty());
    }

    /** Lists a URL by downloading it to a temporary file. */
    static ArchiveSource atUrl(HostAccess host, AnsibleUnarchiveArguments args, Download download)
            throws Failure, InterruptedException {
        ArchiveSelection selection = select(args, download.describe(), ArchiveSelection.isZipName(download.name()));
        ScriptResult reply = host.run(download.script(
                        LIST_URL + selection.listingText(),
                        List.of(ScriptFactory.values(selection.arguments().stream())))
                .withImpact(Script.Impact.NONE));
        ArchiveListing listing = ArchiveListing.of(selection, reply);
        String sha256 = reply.out().split(" ", 2)[0];
        return new ArchiveSource(selection, listing, Optional.empty(), Optional.of(download.expecting(sha256)));
    }

    private static ArchiveSelection select(AnsibleUnarchiveArguments args, String name, boolean zip) throws Failure {
        ArchiveSelection selection = new ArchiveSelection(
                name,
                zip,
                args.include(),
                zip
                        ? args.exclude()
                        : args.exclude().stream()
                                .map(entry -> entry.replaceFirst("/+$", ""))
                                .toList(),
                args.extraOpts(),
                args.deadline());
        if (zip && !selection.extraOpts().isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "`extra_opts` is not supported for the zip archive " + selection.name())
                    .help("remove `extra_opts`, and select entries with `include` or `exclude`");
        }
        return selection;
    }

    /** Returns the step that brings the archive to a path on the host; empty if it is there already. */
    Optional<Step> transfer(HostPath place) {
        return local.map(file -> Extraction.upload(file, place))
                .or(() -> download.map(request -> request.storeAt(place)));
    }
}
