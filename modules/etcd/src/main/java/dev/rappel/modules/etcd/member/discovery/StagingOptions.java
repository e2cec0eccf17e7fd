package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Where a release is staged. Outside the default directory it is linked there, so only staging needs the option. */
public record StagingOptions(
        @Doc(
                "The directory on the host in which binaries are staged and test-run, if not `/var/lib/rappel/etcd`. It must not be mounted `noexec`, and only root may write to it.")
        @DefaultFromVariable(StagingOptions.VARIABLE)
        @ExampleValue("/opt/rappel")
        Optional<String> stagingDir) {
    static final String VARIABLE = "etcd_staging_dir";

    public static final StagingOptions DEFAULT = new StagingOptions(Optional.empty());

    public StagingOptions {
        stagingDir = stagingDir
                .map(path -> path.replaceFirst("(?<=.)/+$", ""))
                .filter(path -> !path.isEmpty() && !path.equals(MemberScripts.STAGING_DIRECTORY));
        if (stagingDir.filter(path -> !path.matches("/\\P{Cntrl}+")).isPresent()) {
            throw new IllegalArgumentException(
                    "`staging_dir` (" + VARIABLE + ") must be an absolute path, such as /opt/rappel");
        }
    }

    /** Returns the directory for a release; empty for the default one. Its name sets it apart from an installation. */
    public Optional<String> releaseDirectory(String version) {
        return stagingDir.map(directory -> directory + "/rappel-etcd-" + version);
    }

    /**
     * Returns the member with the free space and the mount options of this directory in place of the default one's.
     *
     * @throws Failure of kind REFUSED if the directory is not writable, or not only for root
     */
    public Member inspect(HostAccess host, Member member) throws Failure, InterruptedException {
        if (stagingDir.isEmpty() || !(member.installation() instanceof Installation.Binaries binaries)) {
            return member;
        }
        KeywordLines facts = KeywordLines.parse(
                SafetyQuery.of("the staging directory", MemberDiscovery.text("staging-directory.sh"), stagingDir.get())
                        .output(host));
        String directory = facts.first("directory").orElseThrow();
        List<String> problems = facts.all("problem");
        if (problems.contains("unwritable") || problems.contains("shared")) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot stage binaries in " + stagingDir.get())
                    .why(directory
                            + (problems.contains("shared")
                                    ? " is writable by other users, who could replace them"
                                    : " is not a writable directory"))
                    .help("set " + VARIABLE + " to a directory that root, and only root, can write to");
        }
        Installation.Binaries.Directories found = binaries.directories();
        Map<String, Long> freeBytes = new TreeMap<>(found.freeBytes());
        freeBytes.keySet().retainAll(binaries.installDirectory().stream().toList());
        freeBytes.put(directory, Long.parseLong(facts.first("free").orElseThrow()));
        return member.withInstallation(new Installation.Binaries(
                binaries.artifacts(),
                binaries.staged(),
                new Installation.Binaries.Directories(
                        freeBytes,
                        found.real(),
                        found.readOnly(),
                        Optional.of(directory).filter(_ -> problems.contains("noexec")),
                        found.missingEtcdutl()),
                binaries.otherUsers()));
    }
}
