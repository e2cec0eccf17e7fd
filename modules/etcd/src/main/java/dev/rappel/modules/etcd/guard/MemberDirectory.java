package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An existing directory in which a member keeps its database or its WAL.
 *
 * @param path the path on the host, with symlinks resolved
 * @param mount the mount point of its file system
 */
record MemberDirectory(String path, String mount, String inode) {
    private static final String DESCRIBE = ScriptFactory.text(MemberDirectory.class, "directories.sh");
    private static final Pattern LINE = Pattern.compile("([0-9]+) (.*)\t(/.*)");

    /** Returns the directory at each path, in order; empty where there is none. */
    static List<Optional<MemberDirectory>> at(HostAccess host, String... paths) throws Failure, InterruptedException {
        List<String> lines =
                SafetyQuery.of("the directories of etcd", DESCRIBE, paths).lines(host);
        List<Optional<MemberDirectory>> found = lines.stream()
                .map(LINE::matcher)
                .map(line -> line.matches()
                        ? Optional.of(new MemberDirectory(line.group(3), line.group(2), line.group(1)))
                        : Optional.<MemberDirectory>empty())
                .toList();
        if (found.size() != paths.length) {
            throw Failure.of(Failure.Kind.FAILED, "cannot inspect the directories of etcd on " + host.name())
                    .evidence(lines);
        }
        return found;
    }

    /** Whether both are the same place. The inode does not count, because a restore replaces the directory. */
    boolean isSamePlace(MemberDirectory other) {
        return path.equals(other.path) && mount.equals(other.mount);
    }

    /** Returns the backup from which a rollback restores this directory, if a task has removed it. */
    Optional<String> backup(HostAccess host) throws Failure, InterruptedException {
        String script = ScriptFactory.text(MemberDirectory.class, "set-aside.sh");
        return SafetyQuery.of("for a backup of the data", script, path, inode).lines(host).stream()
                .findFirst();
    }

    Value toValue() {
        return new ResultBuilder()
                .put("path", path)
                .put("mount", mount)
                .put("inode", inode)
                .fields();
    }

    static MemberDirectory of(Value.MapValue value) {
        return new MemberDirectory(
                MemberCheckpoint.text(value, "path"),
                MemberCheckpoint.text(value, "mount"),
                MemberCheckpoint.text(value, "inode"));
    }
}
