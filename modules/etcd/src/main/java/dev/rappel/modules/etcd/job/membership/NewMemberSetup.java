package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.job.certificates.LocalCertificateDirectory;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replicates a healthy member's setup on a new host: user, directories, configuration, certificates
 * and binaries. Skips whatever already exists and is accessible to the member's user.
 */
final class NewMemberSetup {
    private static final long MAX_FILE_SIZE = 16 << 20;

    private final HostAccess source;
    private final HostAccess host;
    private final Member member;
    private final ReferencedFiles references;
    private final NameAndAddressMapping mapping;
    private final LocalCertificateDirectory certificates;
    private final UnitSandbox sandbox;
    private final HostNeeds needs = new HostNeeds();

    /** The owners that the acts assign, as {@code user:group}. */
    private final Set<String> owners = new TreeSet<>();

    private final SequencedMap<String, NewFile> files = new LinkedHashMap<>();

    /** The binary files to copy, each with its path on the source host and its SHA-256. */
    private final SequencedMap<String, BinaryFile> binaryFiles = new LinkedHashMap<>();

    private record BinaryFile(String like, String sha256) {}

    /** The directories to create, each mapped to the source directory whose permissions it gets. */
    private final SequencedMap<String, String> directories = new TreeMap<>();

    /** The symbolic links through which the member refers to files, mapped to their targets. */
    private final SequencedMap<String, String> links = new LinkedHashMap<>();

    /** Certificates and keys that were not provided, each mapped to its expected local path. */
    private final SequencedMap<String, String> notGiven = new LinkedHashMap<>();

    /**
     * A file to create on the new member.
     *
     * @param like the source file whose permissions it gets
     * @param text the content to show in a diff
     * @param changed whether the content differs from the source's
     */
    private record NewFile(String like, FileContent content, Optional<Value> text, boolean changed) {
        NewFile(String like, FileContent content) {
            this(like, content, Optional.empty(), false);
        }
    }

    /**
     * @param source the host of the healthy member
     * @param host the new host
     * @param member the healthy member
     * @param references the files that its options refer to
     * @param sandbox that of the new member's unit
     */
    NewMemberSetup(
            HostAccess source,
            HostAccess host,
            Member member,
            ReferencedFiles references,
            NameAndAddressMapping mapping,
            LocalCertificateDirectory certificates,
            UnitSandbox sandbox) {
        this.source = source;
        this.host = host;
        this.member = member;
        this.references = references;
        this.mapping = mapping;
        this.certificates = certificates;
        this.sandbox = sandbox;
    }

    /**
     * Returns the remaining acts.
     *
     * @param written the configuration with the new member's own values
     * @throws Failure of kind REFUSED if certificates are missing, or the member's user cannot access an existing path
     */
    List<Act> acts(NewMemberConfig written) throws Failure, InterruptedException {
        addConfiguration(written);
        addReferencedFiles();
        addDirectories();
        return differences();
    }

    /** Returns what the acts and the unit need of the host; valid after {@link #acts} was called. */
    HostNeeds needs() {
        return needs;
    }

    /** Reads the new member's counterpart of a PEM file on the source; empty if there is none. */
    Optional<TlsFile> pem(String like) throws Failure, InterruptedException {
        String path = files.containsKey(like) ? like : mapping.path(like);
        NewFile file = files.get(path);
        return switch (file == null ? null : file.content()) {
            case FileContent.Local(Path local, var _, var _) -> Optional.of(TlsFile.supplied(local));
            case FileContent.Inline(Value.Text(String text), var _, var _) -> Optional.of(new TlsFile(path, text));
            case null, default -> HostTls.file(host, path);
        };
    }

    /**
     * The paths of the configuration and certificate files; valid after {@link #acts} was called.
     */
    Set<String> paths() {
        Set<String> paths = new LinkedHashSet<>(files.keySet());
        paths.addAll(binaryFiles.keySet());
        return paths;
    }

    private void addConfiguration(NewMemberConfig written) throws Failure, InterruptedException {
        Map<String, String> texts = new LinkedHashMap<>(written.files());
        for (MemberFile found : member.files()) {
            String changed = texts.remove(found.path());
            switch (found.role()) {
                case LINK -> links.put(found.path(), found.text());
                case SCRIPT, TRUSTED ->
                    addCopy(found.path(), found.path(), false); // discovery does not read their content
                case MANIFEST, CONTAINER_INPUT ->
                    throw new IllegalArgumentException("a member in a container is no template for a new one");
                case UNIT, ENVIRONMENT, CONFIG ->
                    addText(found.path(), changed == null ? found.text() : changed, changed != null);
            }
        }
        texts.forEach((path, text) -> addText(path, text, true));
    }

    private void addText(String path, String text, boolean changed) {
        Value value = ConfigFileInstaller.text(text);
        files.put(path, new NewFile(path, FileContent.Inline.of(value), Optional.of(value), changed));
    }

    /** Copies a file byte for byte, unless the operator has provided one for the new host. */
    private void addCopy(String like, String path, boolean secret) throws Failure, InterruptedException {
        if (paths().contains(path)) {
            return;
        }
        Optional<Path> given = certificates.find(host.name(), path);
        if (given.isPresent()) {
            files.put(path, new NewFile(like, LocalCertificateDirectory.content(given.get())));
            return;
        }
        byte[] bytes = source.read(like, MAX_FILE_SIZE)
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "cannot find " + like + " on " + source.name()));
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(0) < 0 && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            Value value = new Value.Text(text);
            files.put(path, new NewFile(like, FileContent.Inline.of(secret ? new Value.Secret(value) : value)));
        } else {
            binaryFiles.put(path, new BinaryFile(like, Sha256.of(bytes)));
        }
    }

    private void addReferencedFiles() throws Failure, InterruptedException {
        for (String path : references.trust()) {
            addCopy(path, mapping.path(path), false);
        }
        for (String path : references.tokenKeys()) {
            if (!references.identity().contains(path) || !mapping.path(path).equals(path)) {
                addCopy(path, path, true);
            }
        }
        for (String path : references.identity()) {
            String now = mapping.path(path);
            if (files.containsKey(now)) {
                continue;
            }
            // A file with the source's name at the top of the directory is the source's own.
            Optional<Path> given =
                    certificates.find(host.name(), now).or(() -> certificates.findOwn(host.name(), path));
            if (given.isPresent()) {
                files.put(now, new NewFile(path, LocalCertificateDirectory.content(given.get())));
            } else {
                notGiven.put(now, certificates.expectedPath(host.name(), now));
            }
        }
    }

    private void addDirectories() {
        Stream.of(references.dataDir(), references.path("wal-dir"))
                .flatMap(Optional::stream)
                // systemd creates and owns these, and etcd creates what is below.
                .filter(path -> sandbox.privatePath(mapping.path(path)).isEmpty())
                .forEach(path -> directories.put(mapping.path(path), path));
        String working = member.serviceSettings().workingDirectory();
        if (working.startsWith("/")
                && working.length() > 1
                && !sandbox.privateDirectories().contains(working.replaceFirst("/+$", ""))) {
            directories.put(working, working);
        }
        links.keySet().removeIf(name -> !name.startsWith("/") || paths().contains(name));
        SequencedSet<String> within = new LinkedHashSet<>(directories.keySet());
        within.addAll(paths());
        within.addAll(references.logs());
        within.addAll(links.keySet());
        for (String path : within) {
            for (int at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) {
                String parent = path.substring(0, at);
                directories.putIfAbsent(parent, parent);
            }
        }
    }

    private List<Act> differences() throws Failure, InterruptedException {
        List<String> like = new ArrayList<>(directories.values());
        files.values().forEach(f -> like.add(f.like()));
        binaryFiles.values().forEach(f -> like.add(f.like()));
        like.addAll(references.logs());
        like.addAll(references.identity());
        MemberFileOwnership sourceOwnership = MemberFileOwnership.of(source, member, like);
        List<String> paths = new ArrayList<>(directories.keySet());
        paths.addAll(paths());
        paths.addAll(references.logs());
        paths.addAll(links.keySet());
        paths.addAll(notGiven.keySet());
        member.binaries().values().forEach(p -> paths.add(p.path()));
        JoiningHostState hostState =
                JoiningHostState.of(host, member.serviceSettings().user(), paths);
        checkCertificates(hostState);
        DeniedPaths denied = checkAccess(sourceOwnership, hostState);
        List<Act> acts = new ArrayList<>();
        sourceOwnership
                .user()
                .filter(_ -> !hostState.user())
                .map(NewMemberSetup::user)
                .ifPresent(acts::add);
        directories.forEach((path, sourcePath) -> {
            if (denied.emptyDirectories().contains(path)) {
                acts.add(setPermissions(path, sourceOwnership.ofDirectory(sourcePath)));
            }
        });
        directories(sourceOwnership, hostState).ifPresent(acts::add);
        files.forEach((path, file) -> {
            if (!hostState.has(path, file.content().sha256()) || denied.contains(path)) {
                acts.add(file(path, file, sourceOwnership.of(file.like())));
            }
        });
        binaryFiles.forEach((path, file) -> {
            if (!hostState.has(path, file.sha256()) || denied.contains(path)) {
                require(path, sourceOwnership.of(file.like()));
                acts.add(Act.quiet(
                                Act.Kind.CREATE,
                                path,
                                "as on "
                                        + source.name()
                                        + ", "
                                        + sourceOwnership.of(file.like()).describe())
                        .withEffects(List.of(new JoinStep.CopyFile(
                                source.name(), file.like(), path, sourceOwnership.of(file.like())))));
            }
        });
        // The member's user may be allowed to write its log, but not to create it.
        for (String log : references.logs()) {
            if (sourceOwnership.permissions().containsKey(log)
                    && !hostState.files().containsKey(log)) {
                MemberFileOwnership.Permissions permissions = sourceOwnership.of(log);
                require(log, permissions);
                acts.add(Act.quiet(
                        Act.Kind.CREATE,
                        log,
                        "empty log file, " + permissions.describe(),
                        new Step.Put(new Upload(
                                FileContent.Inline.of(new Value.Text("")),
                                log,
                                permissions.mode(),
                                Optional.of(permissions.owner())))));
            }
        }
        links.forEach((name, to) -> {
            if (!hostState.files().containsKey(name)) {
                acts.add(Act.quiet(
                        Act.Kind.CREATE,
                        name,
                        "link to " + to,
                        ScriptFactory.step(
                                ShellResource.DURABLE + "ln -sfn -- \"$1\" \"$2\" && flush \"$2\"", to, name)));
            }
        });
        // Sorted, because a saved plan is compared with the acts of the run.
        new TreeMap<>(member.binaries()).forEach((_, binary) -> {
            if (!hostState.has(binary.path(), binary.sha256()) || denied.contains(binary.path())) {
                acts.add(copyBinary(binary));
            }
        });
        requireAccounts(sourceOwnership.user().filter(_ -> !hostState.user()).orElse(List.of()));
        needs.addUnit(sandbox, path -> paths.contains(path) || sandbox.isCreatedBySystemd(path));
        return acts;
    }

    /** Records that an act writes a path. */
    private void require(String path, MemberFileOwnership.Permissions permissions) {
        needs.addWritable(path.substring(0, Math.max(1, path.lastIndexOf('/'))));
        owners.add(permissions.owner());
    }

    /** @param created the user and group that the join creates, if any */
    private void requireAccounts(List<String> created) {
        List<HostNeeds.Kind> kinds = List.of(HostNeeds.Kind.USER, HostNeeds.Kind.GROUP);
        if (!created.isEmpty()) {
            needs.add(HostNeeds.Kind.ACCOUNT_TOOL, "useradd");
            needs.add(HostNeeds.Kind.ACCOUNT_TOOL, "groupadd");
        }
        if (!sandbox.hasDynamicUser()) {
            owners.add(":" + member.serviceSettings().group());
        }
        for (String owner : owners) {
            String[] names = owner.split(":", 2);
            for (int i = 0; i < names.length; i++) {
                if (!names[i].matches("[0-9]*")
                        && (created.isEmpty() || !created.get(i).equals(names[i]))) {
                    needs.add(kinds.get(i), names[i]);
                }
            }
        }
    }

    private void checkCertificates(JoiningHostState hostState) throws Failure {
        List<String> missing = notGiven.entrySet().stream()
                .filter(e -> !hostState.files().containsKey(e.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (!missing.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, host.name() + " has no certificates")
                    .why("missing " + String.join(", ", missing))
                    .help(
                            "issue certificates for "
                                    + String.join(
                                            ", ",
                                            new LinkedHashSet<>(
                                                    mapping.addresses().values()))
                                    + " with etcd-issue-certificates.yml or your own CA, and pass their directory: -e etcd_certificates=DIR");
        }
    }

    /**
     * Finds the existing paths that the member's user cannot access.
     *
     * @throws Failure of kind REFUSED unless each is an empty directory or a file that the join can install again
     */
    private DeniedPaths checkAccess(MemberFileOwnership sourceOwnership, JoiningHostState hostState)
            throws Failure, InterruptedException {
        if (sourceOwnership.user().isEmpty() && !sandbox.hasDynamicUser()) {
            return DeniedPaths.NONE;
        }
        List<String> account = sourceOwnership
                .user()
                .orElse(List.of(
                        member.serviceSettings().user(),
                        member.serviceSettings().group()));
        String user = account.getFirst();
        String group = account.get(1);
        Collection<DeniedPaths.Requirement> requirements = requirements();
        DeniedPaths denied = DeniedPaths.find(host, source, user, group, requirements);
        Set<String> installable = paths();
        member.binaries().values().forEach(binary -> installable.add(binary.path()));
        List<DeniedPaths.Requirement> blocked = requirements.stream()
                .filter(r -> denied.others().contains(r.path()) && !installable.contains(r.path()))
                .toList();
        if (blocked.isEmpty()) {
            return denied;
        }
        throw Failure.of(
                        Failure.Kind.REFUSED,
                        "the user %s cannot access %s, so the new member would not start"
                                .formatted(
                                        user,
                                        blocked.stream()
                                                .map(DeniedPaths.Requirement::path)
                                                .collect(Collectors.joining(", "))))
                .help("%sset the mode and owner as on %s: %s"
                        .formatted(
                                hostState.user() || sourceOwnership.user().isEmpty() ? "" : "create that user, then ",
                                source.name(),
                                blocked.stream()
                                        .map(r -> r.path() + " "
                                                + (directories.containsKey(r.path())
                                                                ? sourceOwnership.ofDirectory(r.like())
                                                                : sourceOwnership.of(r.like()))
                                                        .describe())
                                        .collect(Collectors.joining("; "))));
    }

    /** Returns the access that the new member needs, sorted by path. */
    private Collection<DeniedPaths.Requirement> requirements() {
        List<DeniedPaths.Requirement> all = new ArrayList<>();
        directories.forEach((path, like) -> all.add(new DeniedPaths.Requirement(path, "x", like)));
        files.forEach((path, file) -> all.add(new DeniedPaths.Requirement(path, "r", file.like())));
        binaryFiles.forEach((path, file) -> all.add(new DeniedPaths.Requirement(path, "r", file.like())));
        references.identity().forEach(like -> all.add(new DeniedPaths.Requirement(mapping.path(like), "r", like)));
        references.logs().forEach(log -> all.add(new DeniedPaths.Requirement(log, "w", log)));
        member.binaries().values().forEach(p -> all.add(new DeniedPaths.Requirement(p.path(), "x", p.path())));
        Stream.of(references.dataDir(), references.path("wal-dir"))
                .flatMap(Optional::stream)
                .forEach(like -> all.add(new DeniedPaths.Requirement(mapping.path(like), "rwx", like)));
        // etcd builds the WAL in a sibling directory and renames that (server/storage/wal/wal.go, Create).
        references
                .path("wal-dir")
                .map(wal -> wal.replaceFirst("/[^/]+/*$", ""))
                .filter(parent -> !parent.isEmpty())
                .ifPresent(parent -> all.add(new DeniedPaths.Requirement(parent, "rwx", parent)));
        Map<String, DeniedPaths.Requirement> lastByPath = new TreeMap<>();
        all.forEach(requirement -> lastByPath.put(requirement.path(), requirement));
        // A dynamic user gets its state directory from systemd, whatever its permissions are now.
        lastByPath.keySet().removeIf(path -> sandbox.privatePath(path).isPresent());
        return lastByPath.values();
    }

    private Act setPermissions(String directory, MemberFileOwnership.Permissions permissions) {
        owners.add(permissions.owner());
        return Act.quiet(
                Act.Kind.CHANGE,
                directory,
                "empty directory; permissions as on " + source.name() + ": " + permissions.describe(),
                ScriptFactory.step(
                        ScriptFactory.text(NewMemberSetup.class, "permissions.sh"),
                        permissions.mode(),
                        permissions.owner(),
                        directory));
    }

    private static Act user(List<String> user) {
        return Act.quiet(
                Act.Kind.CREATE,
                "user " + user.getFirst(),
                "runs etcd",
                ScriptFactory.step(
                        SafetyQuery.withFunctions(ScriptFactory.text(NewMemberSetup.class, "user.sh")),
                        user.toArray(String[]::new)));
    }

    private Optional<Act> directories(MemberFileOwnership sourceOwnership, JoiningHostState hostState) {
        List<String> created = new ArrayList<>();
        List<String> described = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        directories.forEach((path, like) -> {
            if (!hostState.directories().contains(path)) {
                MemberFileOwnership.Permissions permissions = sourceOwnership.ofDirectory(like);
                require(path, permissions);
                needs.add(HostNeeds.Kind.VACANT, path);
                created.add(path);
                described.add(permissions.describe());
                arguments.addAll(List.of(permissions.mode(), permissions.owner(), path));
            }
        });
        return created.isEmpty()
                ? Optional.empty()
                : Optional.of(Act.quiet(
                        Act.Kind.CREATE,
                        String.join(", ", created),
                        "as on " + source.name() + ": " + String.join("; ", described),
                        ScriptFactory.step(
                                ScriptFactory.text(NewMemberSetup.class, "folders.sh"),
                                arguments.toArray(String[]::new))));
    }

    private Act file(String path, NewFile file, MemberFileOwnership.Permissions permissions) {
        require(path, permissions);
        Step put = new Step.Put(new Upload(file.content(), path, permissions.mode(), Optional.of(permissions.owner())));
        String from = file.content() instanceof FileContent.Local(var local, var _, var _)
                ? "from " + local
                : "as on " + source.name();
        return new Act(
                        Act.Kind.CREATE,
                        path,
                        from
                                + (file.changed() ? ", with its own names and addresses, " : ", ")
                                + permissions.describe(),
                        file.text().map(text -> new Act.Difference(new Value.Text(""), text)),
                        false,
                        List.of(put))
                // The member list in it includes the hosts that join before this one.
                .withEffects(file.changed() ? List.of(Approval.CONTENT_KNOWN_LATER) : List.of());
    }

    private Act copyBinary(Binary binary) {
        MemberFileOwnership.Permissions permissions = new MemberFileOwnership.Permissions("755", "root:root");
        require(binary.path(), permissions);
        return Act.quiet(
                        Act.Kind.CREATE,
                        binary.path(),
                        binary.version().map(v -> v.written() + ", ").orElse("")
                                + "as on "
                                + source.name()
                                + ", "
                                + permissions.describe())
                .withEffects(List.of(new JoinStep.CopyFile(source.name(), binary.path(), binary.path(), permissions)));
    }
}
