package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The etcd that a member's next start runs, and the other versions on its host. */
public sealed interface Installation {
    /** Returns what is installed, sorted by its name in a release. An image has the name {@code etcd}. */
    Map<String, ? extends Artifact> artifacts();

    /** Returns the {@link Artifact#identity} of each staged artifact, by version and name. */
    Map<String, Map<String, String>> staged();

    /** Whether a restart would run something else than this process does. */
    boolean supersedes(EtcdProcess process);

    /** Returns a copy with a further staged version, for planning. */
    Installation withStaged(String version, Map<String, String> identities);

    private static <V> Map<String, V> with(Map<String, V> map, String key, V value) {
        Map<String, V> copy = new HashMap<>(map);
        copy.put(key, value);
        return copy;
    }

    /**
     * The host's own etcd, etcdctl and etcdutl, any of which may be missing.
     *
     * @param otherUsers the other units or processes that run etcd's binary, or a backup of it
     */
    record Binaries(
            Map<String, Binary> artifacts,
            Map<String, Map<String, String>> staged,
            Directories directories,
            List<String> otherUsers)
            implements Installation {
        public Binaries {
            // Sorted, because acts follow the order of these two maps.
            artifacts = Collections.unmodifiableMap(new TreeMap<>(artifacts));
            staged = Collections.unmodifiableMap(new TreeMap<>(staged));
        }

        /**
         * The directories in which binaries are installed and staged.
         *
         * @param freeBytes by path
         * @param real etcd's directory with symlinks resolved; empty if etcd itself is a symlink, which an install replaces
         * @param readOnly etcd's directory, if it is not writable
         * @param noexec the staging directory, if it is mounted so
         * @param missingEtcdutl where to install etcdutl, if the host has none
         */
        public record Directories(
                Map<String, Long> freeBytes,
                Optional<String> real,
                Optional<String> readOnly,
                Optional<String> noexec,
                Optional<String> missingEtcdutl) {}

        @Override
        public boolean supersedes(EtcdProcess process) {
            Binary etcd = artifacts.get("etcd");
            return etcd != null && !etcd.sha256().equals(process.sha256());
        }

        @Override
        public Binaries withStaged(String version, Map<String, String> identities) {
            return new Binaries(artifacts, with(staged, version, identities), directories, otherUsers);
        }

        /** Returns the directory of etcd's binary, as the unit names it. */
        Optional<String> installDirectory() {
            return Optional.ofNullable(artifacts.get("etcd"))
                    .map(etcd -> etcd.path().replaceFirst("/[^/]*$", ""));
        }

        public Binaries withBinary(String name, Binary binary) {
            return new Binaries(with(artifacts, name, binary), staged, directories, otherUsers);
        }
    }

    /**
     * The image of a static pod or a container.
     *
     * @param running the name of the image that the process runs; empty if that is neither this one nor the manifest's
     */
    record Image(
            String name,
            Optional<VersionNumber> version,
            List<VersionNumber> kept,
            Map<String, Map<String, String>> staged,
            Optional<String> running)
            implements Installation, Artifact {
        @Override
        public String location() {
            return name;
        }

        @Override
        public String identity() {
            return name;
        }

        @Override
        public Map<String, Image> artifacts() {
            return Map.of("etcd", this);
        }

        @Override
        public boolean supersedes(EtcdProcess process) {
            return !running.equals(Optional.of(name));
        }

        @Override
        public Image withStaged(String stagedVersion, Map<String, String> identities) {
            return new Image(name, version, kept, with(staged, stagedVersion, identities), running);
        }

        public Image replacedBy(String otherName, Optional<VersionNumber> otherVersion) {
            return new Image(otherName, otherVersion, kept, staged, running);
        }
    }
}
