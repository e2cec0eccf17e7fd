package dev.rappel.lab.cluster;

import dev.rappel.engine.text.Failure;

/** A fault of the etcd process or binary, as opposed to its host or network. */
public enum EtcdFault {
    /**
     * Replaces the binary with one that exits with status 127 and a glibc version error, like a
     * binary built for another distribution. The running process is unaffected; the next start
     * fails. Under a container engine, the image's tag is moved to an image whose binary cannot be
     * executed. Lasts until undone.
     */
    BROKEN_BINARY("broken-binary"),
    /** Sends SIGKILL once. The unit's {@code Restart=} decides what happens next. */
    KILLED("kill-etcd"),
    /** Sends SIGSTOP, so that etcd's ports accept connections but never respond. Lasts until undone. */
    FROZEN("freeze-etcd");

    private final String word;

    EtcdFault(String word) {
        this.word = word;
    }

    /** Returns the command-line name. */
    public String word() {
        return word;
    }

    /**
     * Parses a command-line name.
     *
     * @throws Failure USAGE if the fault is unknown
     */
    public static EtcdFault of(String word) throws Failure {
        for (EtcdFault fault : values()) {
            if (fault.word.equals(word)) {
                return fault;
            }
        }
        throw Failure.of(Failure.Kind.USAGE, "unknown etcd fault '" + word + "'")
                .help("use one of: broken-binary, kill-etcd, freeze-etcd");
    }
}
