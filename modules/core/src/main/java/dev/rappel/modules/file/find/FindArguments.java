package dev.rappel.modules.file.find;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.ExpandedPath;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code find}, with Ansible's names and semantics. */
public record FindArguments(
        @Doc("The directories to search: a list, or one comma-separated string.") @ExampleValue("/var/log/app")
        Value paths,

        @Doc("Shell patterns, one of which the base name must match: a list, or one comma-separated string.")
        @ExampleValue("\"*.log\"")
        Optional<Value> patterns,

        @Doc("Like `patterns`, but the base name must match none of them.") @ExampleValue("current.log")
        Optional<Value> excludes,

        @Doc("Whether the patterns are Python regular expressions, which must match at the start of the name.")
        @DefaultValue("false")
        boolean useRegex,

        @Doc("The type of entry to report. Symbolic links are not followed.") @DefaultValue("file")
        FileType fileType,

        @Doc("The minimum age, or the maximum if negative, in `s` (the default), `m`, `h`, `d` or `w`.")
        @ExampleValue("2d")
        Optional<String> age,

        @Doc("The timestamp that `age` refers to.") @DefaultValue("mtime")
        Timestamp ageStamp,

        @Doc(
                "The minimum size of a regular file, or the maximum if negative, in `b` (the default), `k`, `m`, `g` or `t`.")
        @ExampleValue("10m")
        Optional<String> size,

        @Doc("Whether to search subdirectories, including hidden ones.") @DefaultValue("false")
        boolean recurse,

        @Doc("The maximum number of levels to search with `recurse`; 0 means no limit.") @DefaultValue("0")
        int depth,

        @Doc("Whether to report entries whose names start with a dot.") @DefaultValue("false")
        boolean hidden,

        @Doc("Whether to report the SHA-1 of each regular file as `checksum`.") @DefaultValue("false")
        boolean getChecksum,

        @Doc("The time limit for searching one of the paths.") @DefaultValue("5m")
        Duration deadline) {

    public FindArguments {
        FindFilter.texts("paths", paths).forEach(path -> ExpandedPath.check("paths", path));
        patterns.ifPresent(value -> FindFilter.compile("patterns", value, useRegex));
        excludes.ifPresent(value -> FindFilter.compile("excludes", value, useRegex));
        age.ifPresent(FindFilter::seconds);
        size.ifPresent(FindFilter::bytes);
        if (depth < 0 || !deadline.isPositive()) {
            throw new IllegalArgumentException(
                    depth < 0 ? "`depth` must not be negative" : "`deadline` must be positive");
        }
    }

    /** A type of directory entry. */
    public enum FileType {
        FILE,
        DIRECTORY,
        LINK,
        ANY
    }

    /** A timestamp of a directory entry. */
    public enum Timestamp {
        MTIME,
        ATIME,
        CTIME
    }
}
