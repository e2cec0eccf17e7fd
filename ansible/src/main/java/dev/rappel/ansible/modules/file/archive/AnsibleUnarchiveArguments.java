package dev.rappel.ansible.modules.file.archive;

import dev.rappel.ansible.modules.file.download.RequestedPermissions;
import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.file.download.Download;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.HostPath;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Arguments of {@code ansible.builtin.unarchive}. */
public record AnsibleUnarchiveArguments(
        @Doc("A tar or zip archive: a local file or, with `remote_src`, a path on the host or a URL.")
        @ExampleValue("/opt/app.tar.gz")
        String src,

        @Doc("The destination directory, which must exist.") @ExampleValue("/opt/app")
        String dest,

        @Doc("Whether `src` is on the host or a URL.") @DefaultValue("false")
        boolean remoteSrc,

        @Doc("The opposite of `remote_src`.") @DefaultValue("true")
        boolean copy,

        @Doc("A path on the host; if it exists, the task is skipped.") @ExampleValue("/opt/app/bin/appd")
        Optional<String> creates,

        @FlattenedRecord RequestedPermissions permissions,

        @Doc("If set, only these entries are extracted.") @DefaultValue("[]")
        List<String> include,

        @Doc("Entries to skip.") @DefaultValue("[]") List<String> exclude,

        @Doc("Additional options for tar.") @DefaultValue("[]")
        List<String> extraOpts,

        @Doc("Whether to return the archive's entries as `files`.") @DefaultValue("false")
        boolean listFiles,

        @Doc("`true` needs ansible-core.") @DefaultValue("false") @UnimplementedValues("true")
        boolean keepNewer,

        @Doc("Whether to verify the certificate of a URL's server.") @DefaultValue("true")
        boolean validateCerts,

        @Doc("The time limit for each inspection and for the extraction.") @DefaultValue("30m")
        Duration deadline,

        @Doc("Environment variables for downloading a URL.") @DefaultValue("{}")
        Map<String, String> environment) {

    /** Options with which tar would change paths that its listing does not show, and that cannot be rolled back. */
    private static final Pattern UNLISTED_EFFECTS = Pattern.compile(
            "-[A-Za-z]*[CPGUg].*|--(dir|abs|to-com|recursive-u|unlink|overwrite(?!-)|incr|listed|remove|backup|checkpoint-a).*");

    public AnsibleUnarchiveArguments {
        remoteSrc |= !copy;
        creates = creates.filter(path -> !path.isEmpty());
        ExpandedPath.check("dest", dest);
        creates.ifPresent(path -> ExpandedPath.check("creates", path));
        EnvironmentNames.check(environment.keySet());
        if (src.contains("://")) {
            if (!remoteSrc) {
                throw new IllegalArgumentException("a URL in `src` needs `remote_src: true`");
            }
            UrlParts.of(src);
        } else if (remoteSrc) {
            ExpandedPath.check("src", src);
        }
        if (!include.isEmpty() && !exclude.isEmpty()) {
            throw new IllegalArgumentException("`include` and `exclude` are mutually exclusive");
        }
        if (keepNewer) {
            throw new IllegalArgumentException(
                    "`keep_newer: true` is not supported: skip those entries with `exclude`");
        }
        for (String option : extraOpts) {
            if (UNLISTED_EFFECTS.matcher(option).matches()) {
                throw new IllegalArgumentException(
                        "`" + option + "` in `extra_opts` is not supported, because its effects cannot be rolled back");
            }
        }
    }

    /** Returns {@code dest}, {@code creates} and {@code src} for expansion, with {@code /} for one that is no host path. */
    List<String> hostPaths() {
        return List.of(dest, creates.orElse("/"), isOnHost() ? src : "/");
    }

    /** Returns a copy with the expansions of {@link #hostPaths}. */
    AnsibleUnarchiveArguments expanded(List<ExpandedPath> paths) {
        return new AnsibleUnarchiveArguments(
                isOnHost() ? paths.get(2).location().text() : src,
                paths.get(0).location().text(),
                remoteSrc,
                copy,
                creates.map(_ -> paths.get(1).location().text()),
                permissions,
                include,
                exclude,
                extraOpts,
                listFiles,
                keepNewer,
                validateCerts,
                deadline,
                environment);
    }

    boolean isOnHost() {
        return remoteSrc && !src.contains("://");
    }

    /** The destination, once it is {@link #expanded}. */
    HostPath directory() {
        return HostPath.of("dest", dest);
    }

    /** Returns the download of {@code src}, if that is a URL. */
    Optional<Download> download(Set<String> secret) {
        Set<String> names = new HashSet<>(secret);
        if (secret.contains("src")) {
            names.add("url");
        }
        return Optional.of(src)
                .filter(text -> text.contains("://"))
                .map(url -> Download.of(url, validateCerts, deadline, environment, names));
    }
}
