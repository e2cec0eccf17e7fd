package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TextColumns;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.lab.release.StoredArchive;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rappel lab releases}: fetches etcd releases and lists the locally stored ones. */
@Command(
        name = "releases",
        mixinStandardHelpOptions = true,
        description = {
            "Fetches etcd releases into the store, and lists the stored releases with their origin.",
            "A release is taken from the store, then from the directory or mirror in RAPPEL_RELEASES, then from etcd's"
                    + " official downloads, or else built from etcd's published Go modules (3.5.33, 3.5.36, 3.5.37, 3.6.14,"
                    + " 3.6.17, 3.6.18, 3.7.1, 3.7.4, 3.7.5)."
        })
@Examples("""
    rappel lab releases
    rappel lab releases 3.5.33 3.6.14
    """)
final class ReleaseStoreCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "VERSION",
            description = "Releases to fetch (default: only list the store).")
    private List<String> requested = new ArrayList<>();

    @Override
    public Integer call() throws Failure, InterruptedException {
        ReleaseStore store = ReleaseStore.ofThisUser();
        List<EtcdVersion> versions = new ArrayList<>();
        for (String version : requested) {
            versions.add(EtcdVersion.parse(version));
        }
        try (CommandProgress view = CommandProgress.open(Streams.err(spec))) {
            get(store, versions, view.progress());
        }
        PrintWriter out = Streams.out(spec);
        TextColumns table = new TextColumns().row("etcd", "arch", "size", "origin");
        List<StoredArchive> archives = store.list();
        for (StoredArchive archive : archives) {
            table.row(
                    archive.version().toString(),
                    archive.arch().toString(),
                    archive.bytes() / 1_000_000 + " MB",
                    archive.origin().toString());
        }
        out.println("store: " + CacheDirectory.ofThisUser().releases());
        if (!archives.isEmpty()) {
            table.text().lines().forEach(out::println);
        }
        out.flush();
        return 0;
    }

    private static void get(ReleaseStore store, List<EtcdVersion> versions, ProgressListener progress)
            throws Failure, InterruptedException {
        for (EtcdVersion version : versions) {
            store.get(version, ReleaseArch.current(), progress);
        }
    }
}
