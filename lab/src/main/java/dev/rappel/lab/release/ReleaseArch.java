package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import java.util.Locale;

/** A processor architecture for which etcd publishes Linux releases. */
public enum ReleaseArch {
    AMD64("amd64"),
    ARM64("arm64"),
    PPC64LE("ppc64el"),
    S390X("s390x");

    private final String debian;

    ReleaseArch(String debian) {
        this.debian = debian;
    }

    /**
     * Returns this machine's architecture.
     *
     * @throws Failure if etcd has no releases for it
     */
    public static ReleaseArch current() throws Failure {
        return of(System.getProperty("os.arch"));
    }

    /** Returns the architecture for a Java {@code os.arch} value. */
    static ReleaseArch of(String name) throws Failure {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "amd64", "x86_64" -> AMD64;
            case "aarch64", "arm64" -> ARM64;
            case "ppc64le" -> PPC64LE;
            case "s390x" -> S390X;
            default ->
                throw Failure.of(Failure.Kind.REFUSED, "etcd has no releases for this machine's architecture, " + name)
                        .help("run the lab on amd64, arm64, ppc64le or s390x");
        };
    }

    /** Returns the name used by Go and in etcd's archive names. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns Debian's name for the architecture. */
    String debianName() {
        return debian;
    }

    @Override
    public String toString() {
        return word();
    }
}
