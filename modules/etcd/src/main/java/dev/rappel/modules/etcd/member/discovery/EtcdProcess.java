package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A running etcd process.
 *
 * @param exe the path of its binary; ends in {@code (deleted)} once the file has been replaced
 * @param sha256 the digest of the running binary, even if the file has been replaced
 * @param version the version of that binary; empty if it reports none
 * @param environment the environment variables that configure it
 * @param common the variables that systemd passes to every unit; only present if drop-ins may
 *     have been deleted since the process started
 * @param workingDirectory the working directory
 * @param owner the numeric user and group, such as {@code 0:0}
 * @param started the start time in seconds since the epoch
 * @param openData the data directory that it uses, as it sees it
 * @param openWal its WAL directory, likewise; known only in a container
 */
public record EtcdProcess(
        long pid,
        String exe,
        String sha256,
        Optional<VersionNumber> version,
        List<String> command,
        List<String> environment,
        Optional<List<String>> common,
        String workingDirectory,
        String owner,
        double started,
        Optional<String> openData,
        Optional<String> openWal) {

    /** Returns the options in its command line and environment. */
    public Map<String, String> options() {
        return EtcdOptions.ofProcess(command, environment);
    }

    /** Returns the data directory that the process was started with, even if its unit has changed since. */
    String dataDir(MemberConfig config) {
        Map<String, String> options = options();
        return dataDir(
                config.configFile().isPresent() ? config::value : name -> Optional.ofNullable(options.get(name)));
    }

    /** Returns the data directory that these options select. */
    public String dataDir(Function<String, Optional<String>> option) {
        return absolute(EtcdOptions.dataDir(option));
    }

    /** Resolves a path against the working directory of the process. */
    public String absolute(String path) {
        return path.startsWith("/") ? path : workingDirectory + "/" + path;
    }
}
