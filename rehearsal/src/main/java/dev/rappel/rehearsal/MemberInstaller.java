package dev.rappel.rehearsal;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs production's files and data on a twin's hosts. */
record MemberInstaller(Bundle bundle, EtcdTools tools, TwinPki pki, Duration timeout) {
    /** Returns the attributes of everything that is created for a member. */
    static Stream<FileAttributes> attributes(CapturedMember member) {
        List<FileAttributes> all = new ArrayList<>();
        member.files().forEach(file -> all.add(file.attributes()));
        member.tls().keyPairs().forEach(pair -> all.addAll(List.of(pair.certificate(), pair.key())));
        member.tls().caFiles().forEach(ca -> all.add(ca.file()));
        member.tls().revocationLists().forEach(crl -> all.add(crl.file()));
        member.tls().jwtKey().ifPresent(jwt -> {
            jwt.privateKey().ifPresent(all::add);
            jwt.publicKey().ifPresent(all::add);
        });
        all.add(member.service().dataDirectory());
        member.service().walDirectory().ifPresent(all::add);
        return all.stream();
    }

    /**
     * Creates the accounts, and installs the files and key material.
     *
     * @return the paths at which the lab's image already has a file, which is kept
     */
    List<String> install(TwinMember member, TwinPki.KeyFiles keys) throws Failure, InterruptedException {
        CapturedMember captured = member.captured();
        FileArchive archive = new FileArchive();
        tools.addTo(archive);
        pki.addClientTo(archive);
        // Directories first, outermost first: one that tar creates implicitly would keep the default attributes.
        captured.files().stream()
                .sorted(Comparator.comparing(
                                (CapturedFile file) -> file.content().isPresent())
                        .thenComparing(file -> file.linkTarget().isPresent())
                        .thenComparing(CapturedFile::path))
                .forEach(file -> archive.add(file, bundle));
        keys.initial().forEach(archive::add);

        List<String> arguments = new ArrayList<>();
        arguments.add(captured.service().account().user());
        arguments.add(Stream.concat(
                        Stream.of(captured.service().account()),
                        attributes(captured).map(FileAttributes::owner))
                .distinct()
                .map(account -> account.user() + " " + account.uid() + " " + account.group() + " " + account.gid())
                .collect(Collectors.joining("\n")));
        attributes(captured).map(FileAttributes::path).distinct().forEach(arguments::add);
        return TwinScripts.expect(
                member.script("install", arguments).input(archive).within(timeout),
                "cannot install production's files on the twin of " + member.name());
    }

    /**
     * Replaces the substitutes that the member has started with.
     *
     * @return the paths of the replaced files
     */
    List<String> installDefects(TwinMember member, TwinPki.KeyFiles keys) throws Failure, InterruptedException {
        List<String> replaced = new ArrayList<>();
        for (Map.Entry<FileAttributes, byte[]> file : keys.defective().entrySet()) {
            String substitute = Sha256.of(Objects.requireNonNull(keys.initial().get(file.getKey())));
            String path = file.getKey().path();
            replaced.addAll(TwinScripts.expect(
                    member.script("replace", List.of(path, substitute)).input(out -> out.write(file.getValue())),
                    "cannot install " + path + " on the twin of " + member.name()));
        }
        return replaced;
    }

    /**
     * Creates the data directory and, for a voter, restores the snapshot.
     *
     * @param onBytes called with the size of each part of the snapshot that has been sent
     */
    void restore(TwinMember member, String token, LongConsumer onBytes) throws Failure, InterruptedException {
        CapturedMember captured = member.captured();
        CapturedService service = captured.service();
        List<String> arguments = new ArrayList<>();
        arguments.add(owner(service.account()));
        arguments.addAll(directory(service.dataDirectory()));
        arguments.addAll(service.walDirectory().map(MemberInstaller::directory).orElse(List.of("", "", "")));
        LocalCommand.InputWriter input = _ -> {};
        if (!captured.learner()) {
            arguments.add("--name=" + captured.name());
            arguments.add("--initial-advertise-peer-urls=" + String.join(",", captured.peerUrls()));
            arguments.add("--initial-cluster-token=" + token);
            arguments.add("--initial-cluster="
                    + bundle.manifest().members().stream()
                            .filter(voter -> !voter.learner())
                            .flatMap(voter -> voter.peerUrls().stream().map(url -> voter.name() + "=" + url))
                            .collect(Collectors.joining(",")));
            input = out -> bundle.copy(bundle.manifest().snapshot(), counting(out, onBytes));
        }
        TwinScripts.expect(
                member.script("restore", arguments).input(input).within(timeout),
                "cannot restore the snapshot on the twin of " + member.name());
    }

    private static List<String> directory(FileAttributes directory) {
        return List.of(directory.path(), Integer.toOctalString(directory.mode()), owner(directory.owner()));
    }

    private static String owner(Account account) {
        return account.user() + ":" + account.group();
    }

    private static OutputStream counting(OutputStream target, LongConsumer onBytes) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                target.write(bytes, offset, length);
                onBytes.accept(length);
            }
        };
    }
}
