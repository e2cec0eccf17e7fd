package dev.rappel.modules.etcd.access.tls;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import java.util.Optional;
import java.util.function.Function;

/** Reads TLS files from a host. */
public final class HostTls {

    private HostTls() {}

    /** Returns empty if the file does not exist. */
    public static Optional<TlsFile> file(HostAccess host, String path) throws Failure, InterruptedException {
        return host.read(path, TlsFile.MAX_BYTES).map(bytes -> new TlsFile(path, bytes));
    }

    public static MemberTls.Source source(HostAccess host, Function<String, Optional<String>> pathOfOption) {
        return option -> {
            Optional<String> path = pathOfOption.apply(option);
            return path.isEmpty() ? Optional.empty() : file(host, path.get());
        };
    }
}
