package dev.rappel.modules.etcd.format.tls;

import java.util.List;
import java.util.stream.Stream;

/** The two ends at which a member listens. */
public enum TlsSide {
    CLIENT("", "server"),
    PEER("peer-", "peer");

    private final String optionPrefix;
    private final String baseName;

    TlsSide(String optionPrefix, String baseName) {
        this.optionPrefix = optionPrefix;
        this.baseName = baseName;
    }

    /** Returns this side's variant of an option such as {@code cert-file}. */
    public String option(String name) {
        return optionPrefix + name;
    }

    public String caOption() {
        return option("trusted-ca-file");
    }

    public String listenOption() {
        return this == PEER ? "listen-peer-urls" : "listen-client-urls";
    }

    /** Returns the name under which Rappel issues and installs this side's certificate. */
    public String certificateName() {
        return baseName + ".pem";
    }

    public String keyName() {
        return baseName + "-key.pem";
    }

    public TlsRole serving() {
        return this == PEER ? TlsRole.SERVES_PEERS : TlsRole.SERVES_CLIENTS;
    }

    /** Returns the options that name this side's files. */
    public List<String> fileOptions() {
        return Stream.of("cert-file", "key-file", "trusted-ca-file", "client-cert-file", "client-key-file")
                .map(this::option)
                .toList();
    }
}
