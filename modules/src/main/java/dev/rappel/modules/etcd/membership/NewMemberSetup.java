package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.certificates.LocalCertificateFolder;
import dev.rappel.modules.etcd.host.ConfigFileInstaller;
import dev.rappel.modules.etcd.host.DiscoveredMember;
import dev.rappel.modules.etcd.host.DiscoveredMember.FoundText;
import dev.rappel.modules.tls.PemReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gives a new host all that a healthy member has on its own: user, folders, configuration,
 * certificates and programs, as far as they are not there yet.
 */
final class NewMemberSetup {
    private static final long LARGEST = 16 << 20;

    private final HostAccess source;
    private final HostAccess host;
    private final DiscoveredMember member;
    private final ReferencedFiles references;
    private final NameAndAddressMapping own;
    private final LocalCertificateFolder certificates;
    private final SequencedMap<String, NewFile> files = new LinkedHashMap<>();

    /** Files that are not text, each with its path on the source and its SHA-256. */
    private final SequencedMap<String, BinaryFile> binaryFiles = new LinkedHashMap<>();

    private record BinaryFile(String like, String sha256) {}

    /** The folders to be, each with the one of the source whose rights it gets. */
    private final SequencedMap<String, String> folders = new TreeMap<>();

    /** The names by which the member is told files that lie elsewhere. */
    private final SequencedMap<String, String> links = new LinkedHashMap<>();

    /**
     * Certificates and keys that were not given, each with the place where they were looked for.
     */
    private final SequencedMap<String, String> notGiven = new LinkedHashMap<>();

    /**
     * A file to be.
     *
     * @param like the source's file whose rights it gets
     * @param text what people may want to read of it
     * @param changed whether it says something else there
     */
    private record NewFile(
            String like, FileContent content, Optional<Value> text, boolean changed) {
        NewFile(String like, FileContent content) {
            this(like, content, Optional.empty(), false);
        }
    }

    /**
     * @param source the host of the healthy member
     * @param host the new one
     * @param member the healthy one, and {@code references} the files in its options
     */
    NewMemberSetup(
            HostAccess source,
            HostAccess host,
            DiscoveredMember member,
            ReferencedFiles references,
            NameAndAddressMapping own,
            LocalCertificateFolder certificates) {
        this.source = source;
        this.host = host;
        this.member = member;
        this.references = references;
        this.own = own;
        this.certificates = certificates;
    }

    /**
     * The acts that are left to do.
     *
     * @param written the configuration with the new member's own values
     * @throws Failure of kind REFUSED where certificates are missing
     */
    List<Act> acts(NewMemberConfig written) throws Failure, InterruptedException {
        addConfiguration(written);
        addReferencedFiles();
        addFolders();
        return differences();
    }

    /** The file that the new member will have for one of the source's; empty for none. */
    Optional<PemReader> pem(String like) throws Failure, InterruptedException {
        String path = files.containsKey(like) ? like : own.path(like);
        NewFile file = files.get(path);
        try {
            return switch (file == null ? null : file.content()) {
                case FileContent.Local(Path local, var _, var _) ->
                        Optional.of(new PemReader(local.toString(), Files.readAllBytes(local)));
                case FileContent.Inline(Value.Text(String text), var _, var _) ->
                        Optional.of(new PemReader(path, text));
                case null, default ->
                        host.read(path, LARGEST).map(bytes -> new PemReader(path, bytes));
            };
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + path)
                    .why(String.valueOf(e.getMessage()));
        }
    }

    /** The files that make up configuration and certificates, once the acts are known. */
    Set<String> paths() {
        Set<String> paths = new LinkedHashSet<>(files.keySet());
        paths.addAll(binaryFiles.keySet());
        return paths;
    }

    private void addConfiguration(NewMemberConfig written) throws Failure, InterruptedException {
        Map<String, String> texts = new LinkedHashMap<>(written.files());
        for (FoundText found : member.texts()) {
            String changed = texts.remove(found.path());
            switch (found.role()) {
                case LINK -> links.put(found.path(), found.text());
                case SCRIPT, TRUSTED ->
                        addCopy(
                                found.path(),
                                found.path(),
                                false); // their texts are not known here
                case MANIFEST ->
                        throw Failure.of(
                                        Failure.Kind.REFUSED,
                                        "the member of "
                                                + source.name()
                                                + " is kubeadm's, which adds new ones itself")
                                .help("run kubeadm join --control-plane on " + host.name());
                case UNIT, ENVIRONMENT, CONFIG ->
                        addText(
                                found.path(),
                                changed == null ? found.text() : changed,
                                changed != null);
            }
        }
        texts.forEach((path, text) -> addText(path, text, true));
    }

    private void addText(String path, String text, boolean changed) {
        Value value = ConfigFileInstaller.text(text);
        files.put(
                path, new NewFile(path, FileContent.Inline.of(value), Optional.of(value), changed));
    }

    /** Copies a file byte for byte, unless the operator has provided one for the new host. */
    private void addCopy(String like, String path, boolean secret)
            throws Failure, InterruptedException {
        if (paths().contains(path)) {
            return;
        }
        Optional<Path> given = certificates.find(host.name(), path);
        if (given.isPresent()) {
            files.put(path, new NewFile(like, LocalCertificateFolder.content(given.get())));
            return;
        }
        byte[] bytes =
                source.read(like, LARGEST)
                        .orElseThrow(() ->
                                Failure.of(
                                        Failure.Kind.FAILED,
                                        "there is no " + like + " on " + source.name()));
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(0) < 0 && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            Value value = new Value.Text(text);
            files.put(
                    path,
                    new NewFile(
                            like, FileContent.Inline.of(secret ? new Value.Secret(value) : value)));
        } else {
            binaryFiles.put(path, new BinaryFile(like, Sha256.of(bytes)));
        }
    }

    private void addReferencedFiles() throws Failure, InterruptedException {
        for (String path : references.trust()) {
            addCopy(path, own.path(path), false);
        }
        for (String path : references.tokenKeys()) {
            if (!references.identity().contains(path) || !own.path(path).equals(path)) {
                addCopy(path, path, true);
            }
        }
        for (String path : references.identity()) {
            String now = own.path(path);
            if (files.containsKey(now)) {
                continue;
            }
            // A file with the source's name at the top of the directory is the source's own.
            Optional<Path> given =
                    certificates
                            .find(host.name(), now)
                            .or(() -> certificates.findOwn(host.name(), path));
            if (given.isPresent()) {
                files.put(now, new NewFile(path, LocalCertificateFolder.content(given.get())));
            } else {
                notGiven.put(now, certificates.place(host.name(), now));
            }
        }
    }

    private void addFolders() {
        Stream.of(references.dataDir(), references.path("wal-dir"))
                .flatMap(Optional::stream)
                .forEach(path -> folders.put(own.path(path), path));
        String working = member.property("WorkingDirectory").replaceFirst("^[!-]", "");
        if (working.startsWith("/") && working.length() > 1) {
            folders.put(working, working);
        }
        links.keySet().removeIf(name -> !name.startsWith("/") || paths().contains(name));
        SequencedSet<String> within = new LinkedHashSet<>(folders.keySet());
        within.addAll(paths());
        within.addAll(references.logs());
        within.addAll(links.keySet());
        for (String path : within) {
            for (int at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) {
                String parent = path.substring(0, at);
                folders.putIfAbsent(parent, parent);
            }
        }
    }

    private List<Act> differences() throws Failure, InterruptedException {
        List<String> like = new ArrayList<>(folders.values());
        files.values().forEach(f -> like.add(f.like()));
        binaryFiles.values().forEach(f -> like.add(f.like()));
        like.addAll(references.logs());
        MemberFileOwnership there = MemberFileOwnership.of(source, member, like);
        List<String> paths = new ArrayList<>(folders.keySet());
        paths.addAll(paths());
        paths.addAll(references.logs());
        paths.addAll(links.keySet());
        paths.addAll(notGiven.keySet());
        member.programs().values().forEach(p -> paths.add(p.path()));
        JoiningHostState here = JoiningHostState.of(host, member.property("User"), paths);
        checkCertificates(here);
        List<Act> acts = new ArrayList<>();
        there.user().filter(_ -> !here.user()).map(NewMemberSetup::user).ifPresent(acts::add);
        folders(there, here).ifPresent(acts::add);
        files.forEach((path, file) -> {
            if (!here.has(path, file.content().sha256())) {
                acts.add(file(path, file, there.of(file.like())));
            }
        });
        binaryFiles.forEach((path, file) -> {
            if (!here.has(path, file.sha256())) {
                acts.add(
                        Act.quiet(
                                        Act.Kind.CREATE,
                                        path,
                                        "as on "
                                                + source.name()
                                                + ", "
                                                + there.of(file.like()).describe())
                                .having(
                                        List.of(
                                                new JoinStep.CopyFile(
                                                        source.name(),
                                                        file.like(),
                                                        path,
                                                        there.of(file.like())))));
            }
        });
        // The member's user may be allowed to write its log, but not to create it.
        for (String log : references.logs()) {
            if (there.rights().containsKey(log) && !here.files().containsKey(log)) {
                MemberFileOwnership.Rights rights = there.of(log);
                acts.add(
                        Act.quiet(
                                Act.Kind.CREATE,
                                log,
                                "empty log file, " + rights.describe(),
                                new Step.Put(
                                        new Upload(
                                                FileContent.Inline.of(new Value.Text("")),
                                                log,
                                                rights.mode(),
                                                Optional.of(rights.owner())))));
            }
        }
        links.forEach((name, to) -> {
            if (!here.files().containsKey(name)) {
                acts.add(
                        Act.quiet(
                                Act.Kind.CREATE,
                                name,
                                "link to " + to,
                                ScriptFactory.step("ln -sfn -- \"$1\" \"$2\"", to, name)));
            }
        });
        // In an order of its own: a saved plan is compared with what a run would do.
        new TreeMap<>(member.programs())
                .forEach((_, program) -> {
                    if (!here.has(program.path(), program.sha256())) {
                        acts.add(program(program));
                    }
                });
        return acts;
    }

    private void checkCertificates(JoiningHostState here) throws Failure {
        List<String> missing =
                notGiven.entrySet().stream()
                        .filter(e -> !here.files().containsKey(e.getKey()))
                        .map(Map.Entry::getValue)
                        .toList();
        if (!missing.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, host.name() + " has no certificates")
                    .why("there is no " + String.join(", no ", missing))
                    .help(
                            "make them for "
                                    + String.join(
                                            ", ", new LinkedHashSet<>(own.addresses().values()))
                                    + ", and name the folder: -e etcd_certificates=FOLDER");
        }
    }

    private static Act user(List<String> user) {
        return Act.quiet(
                Act.Kind.CREATE,
                "user " + user.getFirst(),
                "who runs etcd",
                ScriptFactory.step(
                        ScriptFactory.text(NewMemberSetup.class, "user.sh"),
                        user.toArray(String[]::new)));
    }

    private Optional<Act> folders(MemberFileOwnership there, JoiningHostState here) {
        List<String> made = new ArrayList<>();
        List<String> described = new ArrayList<>();
        List<String> words = new ArrayList<>();
        folders.forEach((path, like) -> {
            if (!here.folders().contains(path)) {
                MemberFileOwnership.Rights rights = there.ofFolder(like);
                made.add(path);
                described.add(rights.describe());
                words.addAll(List.of(rights.mode(), rights.owner(), path));
            }
        });
        return made.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Act.quiet(
                                Act.Kind.CREATE,
                                String.join(", ", made),
                                "as on " + source.name() + ": " + String.join("; ", described),
                                ScriptFactory.step(
                                        ScriptFactory.text(NewMemberSetup.class, "folders.sh"),
                                        words.toArray(String[]::new))));
    }

    private Act file(String path, NewFile file, MemberFileOwnership.Rights rights) {
        Step put =
                new Step.Put(
                        new Upload(
                                file.content(), path, rights.mode(), Optional.of(rights.owner())));
        String from =
                file.content() instanceof FileContent.Local(var local, var _, var _)
                        ? "from " + local
                        : "as on " + source.name();
        return new Act(
                        Act.Kind.CREATE,
                        path,
                        from
                                + (file.changed()
                                        ? ", with names and addresses of its own, "
                                        : ", ")
                                + rights.describe(),
                        file.text().map(text -> new Act.Difference(new Value.Text(""), text)),
                        false,
                        List.of(put))
                // The member list in it includes the hosts that join before this one.
                .having(file.changed() ? List.of(Approval.CONTENT_KNOWN_LATER) : List.of());
    }

    private Act program(DiscoveredMember.Program program) {
        MemberFileOwnership.Rights rights = new MemberFileOwnership.Rights("755", "root:root");
        return Act.quiet(
                        Act.Kind.CREATE,
                        program.path(),
                        program.version().map(v -> v.written() + ", ").orElse("")
                                + "as on "
                                + source.name()
                                + ", "
                                + rights.describe())
                .having(
                        List.of(
                                new JoinStep.CopyFile(
                                        source.name(), program.path(), program.path(), rights)));
    }
}
