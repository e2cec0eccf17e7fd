package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ControlMachineWrite;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.PlannedFiles;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.format.tls.Validity;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Writes the local directory of certificates that the other etcd modules install. */
public record IssueModule(MemberDiscovery discovery)
        implements ResultlessModule<IssueArguments, IssueModule.State>,
                LocalFileWriter<IssueArguments, IssueModule.State> {

    private static final NoteKind OMITTED_NAMES = new NoteKind("etcd-certificate-omits-names");
    private static final NoteKind SAME_CA = new NoteKind("etcd-ca-not-rotated");

    /** @param left the acts that remain, each with its {@link Work} */
    record State(List<Act> left, Optional<HostProblem> blocker, List<Note> notes) {
        static State blocked(HostProblem problem) {
            return new State(List.of(), Optional.of(problem), List.of());
        }
    }

    /** What an act writes. Keys are generated during the act, so none enters a plan or a journal. */
    private sealed interface Work extends Effect {}

    private record CreateCa() implements Work {}

    private record RetireCa(Path target) implements Work {}

    private record CopyCa(Path file) implements Work {}

    private record Issue(WantedCertificate certificate) implements Work {
        @Override
        public Map<String, String> details() {
            return Map.of("names", String.join(",", new TreeSet<>(certificate.names())));
        }
    }

    public static final ModuleSpec<IssueArguments> SPEC =
            ModuleSpec.of("etcd.issue_certificates", IssueArguments.class, """
                    Issues certificates for the hosts of the play, and one for clients, into a directory on the machine \
                    that runs rappel. A member's files get the names that its options have. A certificate is issued only \
                    if it is missing, does not cover the member's addresses, is from another CA, or expires soon; the \
                    previous files are kept as `.NAME.DIGEST.rappel-before`. A CA's key is never overwritten, and no host is changed.\
                    """, """
                    - name: Issue certificates
                      etcd.issue_certificates:
                        folder: certificates/prod
                      become: true
                      run_once: true
                    """);

    @Override
    public ModuleSpec<IssueArguments> spec() {
        return SPEC;
    }

    @Override
    public boolean writesOnlyLocally() {
        return true;
    }

    @Override
    public Optional<Path> localOutput(ModuleCall<IssueArguments> call) {
        return Optional.of(call.args().folder());
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<IssueArguments> call) {
        return new ObservationMethod.Direct<>(host -> observe(host, call));
    }

    private State observe(HostAccess host, ModuleCall<IssueArguments> call) throws Failure, InterruptedException {
        IssueArguments args = call.args();
        Optional<X509Certificate> own = args.caCert().isEmpty() && Files.exists(args.caDirectory())
                ? Optional.of(PemReader.read(args.caCertFile()).certificates().getFirst())
                : Optional.empty();
        Optional<HostProblem> unusable = own.flatMap(certificate -> whyUnusable(args, certificate));
        if (unusable.isPresent() && !args.rotate()) {
            return State.blocked(unusable.get());
        }
        boolean exists = args.caCert().isPresent() || (own.isPresent() && unusable.isEmpty());
        Optional<SigningCa> ca =
                exists ? Optional.of(SigningCa.read(args.caCertFile(), args.caKeyFile())) : Optional.empty();
        CertificateSubjects subjects = CertificateSubjects.of(host, call, discovery);
        Optional<HostProblem> blocker = blocker(args, ca, subjects)
                .or(() -> ca.isPresent() ? ca.get().refusal(subjects.requiredNames()) : secondCaRisk(call));
        if (blocker.isPresent()) {
            return State.blocked(blocker.get());
        }
        List<WantedCertificate> wanted = subjects.wanted();
        List<Act> acts = new ArrayList<>();
        own.filter(_ -> unusable.isPresent())
                .map(old -> retiredDirectory(args, old))
                .ifPresent(target ->
                        acts.add(act(target, "the previous CA's directory, moved here", new RetireCa(target))));
        acts.addAll(acts(args, ca, subjects.caFiles(), wanted));
        if (ca.isEmpty()) {
            return new State(acts, Optional.empty(), List.of());
        }
        List<Note> notes = notes(args, ca.get(), wanted);
        if (args.rotate()
                && call.done().isEmpty()
                && holds(subjects.caFiles().getFirst(), ca)
                && !subjects.usesOtherCa(ca.get())) {
            HostProblem unchanged = new HostProblem(
                    "etcd_rotate_ca is set, but the CA in " + args.caCertFile() + " is the one already in use",
                    own.map(old -> "for a new CA, rename %s to %s and run this again; otherwise omit etcd_rotate_ca"
                                    .formatted(args.caDirectory(), retiredDirectory(args, old)))
                            .orElse("set etcd_ca_cert and etcd_ca_key to the new CA"));
            if (own.isPresent() && acts.isEmpty()) {
                return State.blocked(unchanged);
            }
            notes.add(SAME_CA.of(unchanged.toString()));
        }
        return new State(acts, Optional.empty(), notes);
    }

    /** Returns why the CA that Rappel has created can sign nothing. */
    private static Optional<HostProblem> whyUnusable(IssueArguments args, X509Certificate ca) {
        String help = "to create a new CA, add -e etcd_rotate_ca=true";
        if (Validity.hasExpired(ca, Instant.now())) {
            return Optional.of(new HostProblem(
                    "the CA in %s expired on %s"
                            .formatted(args.caDirectory(), ca.getNotAfter().toInstant()),
                    help));
        }
        return Files.notExists(args.caKeyFile())
                ? Optional.of(new HostProblem(
                        "the CA's key %s does not exist".formatted(args.caKeyFile()),
                        "restore it from a backup; or, " + help))
                : Optional.empty();
    }

    private static Path retiredDirectory(IssueArguments args, X509Certificate ca) {
        return args.caDirectory()
                .resolveSibling(
                        "%s.old-%.8s".formatted(args.caDirectory().getFileName(), Sha256.of(ca.getSignature())));
    }

    private static Optional<HostProblem> secondCaRisk(ModuleCall<IssueArguments> call) {
        Set<String> excluded = call.excludedHosts().get().keySet();
        return excluded.isEmpty() || call.args().rotate()
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "there is no CA in %s, and a new one may be a second: the play leaves out %s"
                                .formatted(call.args().caDirectory(), String.join(", ", excluded)),
                        "run it without -l, or set etcd_ca_cert and etcd_ca_key to the CA in use"));
    }

    private static List<Note> notes(IssueArguments args, SigningCa ca, List<WantedCertificate> wanted) throws Failure {
        Path file = args.folder().resolve(MemberCertificate.CA);
        List<Note> notes = new ArrayList<>(CaNotes.ofSigner(
                ca, file, holds(file, Optional.of(ca)) ? PemReader.read(file).certificates() : ca.chain()));
        List<String> omitted = wanted.stream()
                .flatMap(certificate -> certificate.names().stream())
                .filter(name -> !ca.maySign(name))
                .distinct()
                .toList();
        if (!omitted.isEmpty()) {
            notes.add(OMITTED_NAMES.of("the certificates omit names that the CA's name constraints do not permit: "
                    + String.join(", ", omitted)));
        }
        return notes;
    }

    @Override
    public Notices notices(State state, ModuleCall<IssueArguments> call) {
        return Notices.of(state.notes());
    }

    private static Optional<HostProblem> blocker(
            IssueArguments args, Optional<SigningCa> ca, CertificateSubjects subjects) throws Failure {
        if (PlannedFiles.canonical(args.caKeyFile().toAbsolutePath().normalize())
                .startsWith(
                        PlannedFiles.canonical(args.folder().toAbsolutePath().normalize()))) {
            return Optional.of(new HostProblem(
                    "the CA's key is inside " + args.folder() + ", from which files are sent to the hosts",
                    "move " + args.caKeyFile() + " elsewhere"));
        }
        if (args.rotate()) {
            return Optional.empty();
        }
        String which = ca.map(_ -> "the CA in " + args.caCertFile()).orElse("a new CA");
        String help =
                "set etcd_ca_cert and etcd_ca_key to the CA in use; or, to replace that CA, add -e etcd_rotate_ca=true";
        List<String> distrusting = subjects.distrusting(ca);
        if (!distrusting.isEmpty()) {
            return Optional.of(new HostProblem(
                    "etcd on %s uses TLS, and does not trust %s".formatted(String.join(", ", distrusting), which),
                    help));
        }
        for (Path file : subjects.caFiles()) {
            if (Files.exists(file) && !holds(file, ca)) {
                return Optional.of(new HostProblem(
                        ca.isEmpty() ? file + " is from a CA whose key was not given" : file + " is not " + which,
                        help));
            }
        }
        return Optional.empty();
    }

    private static boolean holds(Path file, Optional<SigningCa> ca) throws Failure {
        return ca.isPresent()
                && Files.exists(file)
                && PemReader.read(file).certificates().contains(ca.get().certificate());
    }

    private static List<Act> acts(
            IssueArguments args, Optional<SigningCa> ca, List<Path> caFiles, List<WantedCertificate> ofMembers)
            throws Failure {
        List<Act> acts = new ArrayList<>();
        if (ca.isEmpty()) {
            acts.add(act(args.caDirectory(), "a new CA; keep this directory secret, and back it up", new CreateCa()));
        }
        for (Path file : caFiles) {
            if (!holds(file, ca)) {
                acts.add(act(file, "the CA's certificate", new CopyCa(file)));
            }
        }
        List<WantedCertificate> wanted = new ArrayList<>();
        ofMembers.forEach(
                certificate -> wanted.add(ca.map(certificate::restrictedTo).orElse(certificate)));
        wanted.add(WantedCertificate.ofClient(args.folder()));
        Instant renewUntil = Instant.now().plus(args.renewBefore());
        String shortened = ca.map(SigningCa::end)
                .filter(end -> end.isBefore(Instant.now().plus(args.validity())))
                .map(end -> "; expires with its CA on " + end)
                .orElse("");
        for (WantedCertificate certificate : wanted) {
            String names = certificate.names().isEmpty() ? "clients" : String.join(", ", certificate.names());
            ca.map(signer -> certificate.whyDue(signer, renewUntil))
                    .orElse(Optional.of("new"))
                    .ifPresent(why -> acts.add(act(
                            certificate.files().getFirst(),
                            why + "; with a key, for " + names + shortened,
                            new Issue(certificate))));
        }
        return acts;
    }

    private static Act act(Path file, String description, Work work) {
        return Act.quiet(Files.exists(file) ? Act.Kind.CHANGE : Act.Kind.CREATE, file.toString(), description)
                .withEffects(List.of(work, new ControlMachineWrite()));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<IssueArguments> call) {
        if (state.blocker().isPresent()) {
            return state.blocker().get().blocked();
        }
        return state.left().isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(state.left(), new State(List.of(), Optional.empty(), state.notes()), Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<IssueArguments> call, Act act) throws Failure {
        IssueArguments args = call.args();
        try {
            switch (act.effects(Work.class).findFirst().orElseThrow()) {
                case RetireCa(Path target) -> DurableFiles.replace(args.caDirectory(), target);
                case CreateCa() -> createCa(args);
                case CopyCa(Path file) -> replace(file, ca(args).certificatesAsPem(), AtomicFile.PUBLIC);
                case Issue(WantedCertificate wanted) -> {
                    SigningCa.Issued issued = ca(args).issue(
                                    wanted.subject(), wanted.names(), wanted.keyType(), Instant.now(), args.validity());
                    for (Path file : wanted.files()) {
                        if (!file.equals(wanted.key())) {
                            replace(file, issued.certificate(), AtomicFile.PUBLIC);
                        }
                    }
                    String combined = wanted.files().contains(wanted.key()) ? issued.certificate() : "";
                    replace(wanted.key(), combined + issued.key(), AtomicFile.PRIVATE);
                }
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + act.subject())
                    .because(e);
        }
        return ModuleCall.nothing();
    }

    private static SigningCa ca(IssueArguments args) throws Failure {
        return SigningCa.read(args.caCertFile(), args.caKeyFile());
    }

    /** One rename publishes both files. It fails if another run has created the CA, which is then used instead. */
    private static void createCa(IssueArguments args) throws Failure, IOException {
        Path directory = args.caDirectory();
        Path parent = Files.createDirectories(directory.resolveSibling(""));
        Path draft = Files.createTempDirectory(parent, "." + directory.getFileName());
        try {
            SigningCa.Issued ca = SigningCa.generate(Instant.now());
            AtomicFile.writeSecret(draft.resolve(args.caKeyFile().getFileName()), ca.key());
            AtomicFile.writePublic(draft.resolve(args.caCertFile().getFileName()), ca.certificate());
            DurableFiles.replace(draft, directory);
        } catch (IOException e) {
            if (!Files.exists(args.caKeyFile())) {
                throw e;
            }
        } finally {
            DirectoryDeleter.delete(draft);
        }
    }

    /** The previous file may be the operator's own, and the only copy of a key. */
    private static void replace(Path file, String text, String mode) throws IOException {
        if (Files.exists(file)) {
            byte[] before = Files.readAllBytes(file);
            AtomicFile.write(
                    file.resolveSibling(".%s.%.8s.rappel-before".formatted(file.getFileName(), Sha256.of(before))),
                    before,
                    mode);
        }
        AtomicFile.write(file, text.getBytes(StandardCharsets.US_ASCII), mode);
    }

    /** Members may already use these certificates, and the CA cannot be created again. */
    @Override
    public Undo undo(State before, ModuleCall<IssueArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }
}
