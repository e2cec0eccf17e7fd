package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotFile;
import dev.rappel.modules.etcd.job.snapshot.TestRestore;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Test-restores a snapshot on a member's host, with the tool that a real restore would use there. */
public record HostTestRestore(MemberDiscovery discovery) implements TestRestore {
    private static final String PARENT_DIRECTORY = "/var/tmp";

    /** The upload, the restored data, and as much again for a member that shares the file system. */
    private static final int COPIES = 3;

    /** A restore preallocates WAL segments of 64 MB. */
    private static final long WAL_BYTES = 256_000_000;

    private static final long KIB = 1024;

    @Override
    public void run(HostAccess host, String unit, SnapshotFile snapshot, Duration timeout)
            throws Failure, InterruptedException {
        Member member = discovery.on(host, unit);
        long expected = snapshot.backend().lastKeyRevision();
        FileContent.Local content = content(snapshot);
        String directory = createDirectory(host, snapshot.size() * COPIES + WAL_BYTES);
        try {
            host.upload(new Upload(content, directory + "/snapshot.db", "600", Optional.empty()));
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                var _ = StepRunner.run(host, ScriptFactory.step("rm -rf -- \"$1\"", directory));
            }
            throw failure;
        }
        ScriptResult reply = host.run(Script.of(
                ImageRestoreTool.POD_FUNCTIONS + ScriptFactory.text(HostTestRestore.class, "test-restore.sh"),
                timeout,
                ScriptFactory.values(Stream.of(
                        directory,
                        RestoreTool.find(member).orElse(""),
                        member.installed()
                                .map(version -> MinorVersion.of(version).toString())
                                .orElse(""),
                        member.process()
                                .map(process -> String.valueOf(process.pid()))
                                .orElse("")))));
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "the snapshot was not restored")
                    .why(reply.err().strip())
                    .help("fix the cause, and take another snapshot");
        }
        long restored = revision(reply.out());
        if (restored != expected) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "the restored data ends at revision %d instead of %d".formatted(restored, expected))
                    .help("take another snapshot");
        }
    }

    private static FileContent.Local content(SnapshotFile snapshot) throws Failure {
        try {
            return new FileContent.Local(snapshot.file(), Sha256.of(snapshot.file()), snapshot.size());
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the snapshot").why(e.toString());
        }
    }

    private static String createDirectory(HostAccess host, long bytes) throws Failure, InterruptedException {
        Map<String, String> reply = ScriptFactory.parseOutput(
                StepRunner.run(
                        host,
                        ScriptFactory.step(
                                ScriptFactory.text(HostTestRestore.class, "test-directory.sh"),
                                PARENT_DIRECTORY,
                                Long.toString(Math.ceilDiv(bytes, KIB)))),
                "cannot create a directory in " + PARENT_DIRECTORY);
        String directory = reply.get("directory");
        if (directory == null) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "it needs %s, but %s has only %s free"
                                    .formatted(
                                            QuantityText.size(bytes),
                                            PARENT_DIRECTORY,
                                            QuantityText.size(Long.parseLong(reply.getOrDefault("free", "0")) * KIB)))
                    .help("free up disk space on that host, or turn the test restore off");
        }
        return directory;
    }

    /** Parses the output of {@code snapshot status}, which gives 0 for a database without keys, whose revision is 1. */
    private static long revision(String status) throws Failure {
        try {
            return Math.max(
                    1, JsonMapper.shared().readTree(status).required("revision").asLong(0));
        } catch (JacksonException | IllegalArgumentException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot parse the status of the restored data")
                    .why(status.strip());
        }
    }
}
