package dev.rappel.modules.etcd.format.tls;

import java.util.function.Predicate;

/** What a member uses a certificate for. Since 3.5 it may dial with another one than it serves with. */
public enum TlsRole {
    SERVES_CLIENTS(TlsSide.CLIENT, ""),
    SERVES_PEERS(TlsSide.PEER, ""),
    /** Its HTTP gateway connects to its own client port. */
    DIALS_CLIENTS(TlsSide.CLIENT, "client-"),
    DIALS_PEERS(TlsSide.PEER, "client-");

    private final TlsSide side;
    private final String prefix;

    TlsRole(TlsSide side, String prefix) {
        this.side = side;
        this.prefix = prefix;
    }

    public TlsSide side() {
        return side;
    }

    public String certificateOption() {
        return side.option(prefix + "cert-file");
    }

    public String keyOption() {
        return side.option(prefix + "key-file");
    }

    /** Returns the role whose files etcd uses for this one, given which options are set. */
    public TlsRole effective(Predicate<String> isSet) {
        return isSet.test(certificateOption()) ? this : side.serving();
    }
}
