package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.FileRevert;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Installs certificates and keys that a member does not have yet. */
public record AddCertificatesModule(MemberDiscovery discovery)
        implements ResultlessModule<AddCertificatesModule.Arguments, AddCertificatesModule.State> {

    /** Arguments of {@code etcd.add_certificates}. */
    public record Arguments(
            @Doc("The local files, keyed by their absolute paths on the host.")
            @ExampleValue("{/etc/etcd/pki/ca.pem: certificates/ca.pem}")
            Map<String, String> files,

            @Doc("The systemd unit of the member.")
            @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
            @DefaultValue("etcd")
            @ExampleValue("etcd-main")
            String unit) {
        public Arguments {
            if (!files.keySet().stream().allMatch(path -> path.matches("/.+/[^/]+"))) {
                throw new IllegalArgumentException("the keys of `files` must be absolute paths in a directory");
            }
            files = Collections.unmodifiableMap(new TreeMap<>(files));
        }
    }

    /** @param missing the files that the host lacks */
    record State(List<Upload> missing, Optional<HostProblem> blocker) {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.add_certificates", Arguments.class, """
            Installs certificates, keys and CAs that the host does not have yet. A key gets mode 0600 and the member's \
            user, and its content is neither shown nor stored. A file that exists with other content blocks the task: \
            `etcd.certificate_files` replaces those.\
            """, """
            - name: Install the CA
              etcd.add_certificates:
                files: {/etc/etcd/pki/ca.pem: certificates/ca.pem}
              become: true
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<Arguments> call) {
        return call.args().files().isEmpty()
                ? new ObservationMethod.Known<>(new State(List.of(), Optional.empty()))
                : new ObservationMethod.Direct<>(host -> observe(host, call.args()));
    }

    private State observe(HostAccess host, Arguments args) throws Failure, InterruptedException {
        Member member = discovery.on(host, args.unit());
        Map<String, String> paths = new LinkedHashMap<>();
        // Under such a name, the content stays on the host.
        args.files().keySet().forEach(path -> paths.put(path + " key-file", path));
        Map<String, HostFile> present = HostFile.readAll(host, paths);
        String owner = member.process()
                .map(EtcdProcess::owner)
                .orElse(member.serviceSettings().user());
        List<Upload> missing = new ArrayList<>();
        for (Map.Entry<String, String> file : args.files().entrySet()) {
            Path local = LocalPaths.of(file.getValue());
            FileContent content = LocalCertificateDirectory.content(local);
            HostFile old = present.get(file.getKey() + " key-file");
            boolean isKey = TlsFile.supplied(local).hasPrivateKey();
            if (old != null && !old.sha256().equals(content.sha256())) {
                return refused(file.getKey() + " exists, and differs from " + local, "move it away if nothing uses it");
            } else if (old == null && isKey && hasDynamicUser(member)) {
                return refused(
                        member.unit() + " has DynamicUser=, so no owner lets it read a key",
                        "give the unit a fixed user first");
            } else if (old == null) {
                missing.add(new Upload(
                        content,
                        file.getKey(),
                        isKey ? "600" : "644",
                        Optional.of(isKey && !owner.isEmpty() ? owner : "root:root")));
            }
        }
        return new State(missing, Optional.empty());
    }

    private static boolean hasDynamicUser(Member member) {
        ConfigSources sources = member.sources();
        return new UnitSettings(sources.unitFiles(), sources.specifiers())
                .value("DynamicUser")
                .filter(value -> value.matches("yes|true|on|1"))
                .isPresent();
    }

    private static State refused(String what, String help) {
        return new State(List.of(), Optional.of(new HostProblem(what, help)));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<Arguments> call) {
        if (state.blocker().isPresent()) {
            return state.blocker().get().blocked();
        } else if (state.missing().isEmpty()) {
            return new Change.None<>();
        }
        List<Act> acts = state.missing().stream()
                .map(upload -> Act.quiet(
                        Act.Kind.CREATE,
                        upload.target(),
                        "from %s, 0%s".formatted(call.args().files().get(upload.target()), upload.mode()),
                        ScriptFactory.step("umask 022 && mkdir -p -- \"${1%/*}\"", upload.target()),
                        new Step.Put(upload)))
                .toList();
        return new Change.Some<>(acts, new State(List.of(), Optional.empty()), Set.of());
    }

    @Override
    public Undo undo(State before, ModuleCall<Arguments> call, Change.Some<State> change) {
        List<Step> steps = new ArrayList<>();
        for (Upload upload : before.missing()) {
            FileRevert revert = new FileRevert(
                    upload.target(), FileRevert.ABSENT, upload.content().sha256(), "");
            steps.add(revert.preserving(ScriptFactory.step(
                    ScriptFactory.text(AddCertificatesModule.class, "remove-new.sh"), upload.target())));
            steps.add(revert.inspection());
        }
        return new Undo.Steps(steps);
    }
}
