package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.keys.CertificateValidity;
import dev.rappel.engine.ssh.keys.LoginKey;
import dev.rappel.engine.ssh.keys.PrivateKeyFiles;
import dev.rappel.engine.ssh.keys.PublicKeyBlob;
import dev.rappel.engine.ssh.keys.SshAgent;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys for logging in to one host, in ssh's order: configured keys that the agent has, the agent's other keys,
 * and the remaining files.
 *
 * @param offered keys that are ready to use
 * @param inFiles those of them that were read from a file
 * @param locked key files that need a passphrase
 * @param notes why other keys could not be used, for error messages
 */
record Keyring(List<LoginKey> offered, Set<PublicKeyBlob> inFiles, List<Path> locked, List<String> notes) {
    private static final String SEPARATOR = ": ";

    Keyring {
        offered = List.copyOf(offered);
        locked = List.copyOf(locked);
        notes = List.copyOf(notes);
    }

    static Keyring of(SshSettings settings, PrivateKeyFiles files, Optional<String> given) {
        List<String> notes = new ArrayList<>();
        // ssh silently drops an explicitly given key file that does not exist.
        given.filter(f -> !Files.exists(LocalPaths.of(f))).ifPresent(f -> notes.add(f + " does not exist"));
        List<SshAgent.Identity> agentKeys = List.of();
        Optional<SshAgent> agent = settings.agent().map(SshAgent::new);
        if (agent.isPresent()) {
            try {
                agentKeys = agent.get().identities();
            } catch (IOException | RuntimeException e) {
                notes.add("the agent at " + settings.agent().get() + " is not responding");
                agent = Optional.empty();
            }
        }
        Map<PublicKeyBlob, LoginKey> offered = new LinkedHashMap<>();
        Map<PublicKeyBlob, LoginKey> fromFiles = new LinkedHashMap<>();
        List<Path> locked = new ArrayList<>();
        List<PublicKeyBlob> certificates = new ArrayList<>();
        settings.certificateFiles().forEach(f -> PrivateKeyFiles.line(f).ifPresent(certificates::add));
        for (Path file : settings.identityFiles()) {
            Optional<PublicKeyBlob> publicKey = PrivateKeyFiles.publicKey(file);
            Optional<SshAgent.Identity> inAgent = agentKeys.stream()
                    .filter(h -> publicKey.equals(Optional.of(h.key())))
                    .findFirst();
            if (inAgent.isPresent() && agent.isPresent()) {
                SshAgent liveAgent = agent.get();
                PublicKeyBlob key = inAgent.get().key();
                add(offered, file, key, certificates, data -> liveAgent.sign(key, data));
                continue;
            }
            switch (files.load(file)) {
                case PrivateKeyFiles.Loaded.Usable usable ->
                    add(fromFiles, file, usable.shown(), certificates, files.signer(usable));
                case PrivateKeyFiles.Loaded.Locked ignored -> locked.add(file);
                case PrivateKeyFiles.Loaded.Bad bad -> notes.add(file + SEPARATOR + bad.why());
                case PrivateKeyFiles.Loaded.Missing ignored -> {
                    if (!isDefault(file) && !given.equals(Optional.of(file.toString()))) {
                        notes.add(file + " does not exist");
                    }
                }
            }
        }
        if (!settings.identitiesOnly() && agent.isPresent()) {
            SshAgent liveAgent = agent.get();
            for (SshAgent.Identity identity : agentKeys) {
                PublicKeyBlob key = identity.key();
                key.type()
                        .ifPresent(type -> offered.putIfAbsent(
                                key,
                                new LoginKey(
                                        "agent key " + identity.comment(),
                                        LoginKey.algorithm(type),
                                        key,
                                        data -> liveAgent.sign(key, data))));
            }
        }
        fromFiles.forEach(offered::putIfAbsent);
        return new Keyring(List.copyOf(offered.values()), Set.copyOf(fromFiles.keySet()), locked, notes);
    }

    /** Whether {@link #notes} lists this key file as unusable. */
    boolean isUnusable(Path file) {
        return notes.stream().anyMatch(note -> note.startsWith(file + SEPARATOR));
    }

    /** Whether this is one of ssh's default key files, most of which usually do not exist. */
    private static boolean isDefault(Path file) {
        return file.toString().matches(".*/\\.ssh/id_(rsa|dsa|xmss|(ecdsa|ed25519)(_sk)?)");
    }

    /** Adds a key, preceded by its certificates. */
    private static void add(
            Map<PublicKeyBlob, LoginKey> offered,
            Path file,
            PublicKeyBlob key,
            List<PublicKeyBlob> certificates,
            LoginKey.Signer signer) {
        List<PublicKeyBlob> all = new ArrayList<>(certificates);
        PrivateKeyFiles.readCompanion(file, "-cert.pub").ifPresent(all::add);
        for (PublicKeyBlob certificate : all) {
            if (isFor(certificate, key)) {
                certificate
                        .type()
                        .ifPresent(t -> offered.putIfAbsent(
                                certificate,
                                new LoginKey(
                                        file + " with its certificate", LoginKey.algorithm(t), certificate, signer)));
            }
        }
        key.type()
                .ifPresent(t ->
                        offered.putIfAbsent(key, new LoginKey(file.toString(), LoginKey.algorithm(t), key, signer)));
    }

    private static boolean isFor(PublicKeyBlob certificate, PublicKeyBlob key) {
        return CertificateValidity.read(certificate)
                .filter(read -> PublicKeyBlob.of(read.getKey()).equals(key))
                .isPresent();
    }
}
