package dev.rappel.e2e.etcd.installations;

import java.util.List;

/** One way in which installations differ. The first value of each is the plainest. */
enum Trait {
    UNIT("etcd", "renamed", "instance", "beside-unused", "beside-masked"),
    TYPE("notify", "simple"),
    MAIN_PROCESS("etcd", "shell"),
    OPTIONS("flags", "variables", "file", "wrapper"),
    /** The drop-in that has the command. */
    DROP_IN("none", "10-local", "override", "zzz"),
    TEXT("plain", "crlf", "bom", "continued"),
    BINARIES("in-place", "linked", "package", "shared"),
    DATA("moved", "default", "linked", "mounted"),
    WAL("inside", "separate"),
    NEIGHBOUR("none", "members", "other-cluster", "gateway", "proxy"),
    TLS("none", "files", "credentials"),
    URLS("addresses", "names", "socket"),
    START("quick", "slow");

    @SuppressWarnings("ImmutableEnumChecker") // unmodifiable
    private final List<String> choices;

    Trait(String... choices) {
        this.choices = List.of(choices);
    }

    List<String> choices() {
        return choices;
    }
}
