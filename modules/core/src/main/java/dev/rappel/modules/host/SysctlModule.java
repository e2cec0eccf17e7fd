package dev.rappel.modules.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathUndo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sets a kernel parameter, both at runtime and persistently. */
public final class SysctlModule implements Module<SysctlArguments, SysctlModule.Setting> {
    /**
     * The observed state of a parameter.
     *
     * @param path the file that sets it at boot
     * @param file that file's content; empty if it does not exist
     * @param missingDirectory the topmost directory above the file that does not exist
     * @param live the running kernel's value; empty if it has no such parameter
     * @param settable whether the task's user may change the runtime value
     * @param root whether that user is root
     * @param target the file's path with symbolic links resolved
     * @param stamp identifies the existing file for the undo
     * @param hidden whether other users may not read the file
     */
    public record Setting(
            String path,
            Optional<String> file,
            Optional<String> missingDirectory,
            Optional<String> live,
            boolean settable,
            boolean root,
            String target,
            String stamp,
            boolean hidden) {
        private Setting holding(String text, Optional<String> value) {
            return new Setting(path, Optional.of(text), Optional.empty(), value, settable, root, target, stamp, hidden);
        }
    }

    public static final ModuleSpec<SysctlArguments> SPEC = ModuleSpec.of("sysctl", SysctlArguments.class, """
        Sets a kernel parameter in the running kernel and in the file that applies it at \
        boot. Other lines in the file are left unchanged.\
        """, """
        - name: Avoid swapping
          sysctl:
            name: vm.swappiness
            value: 1
          become: true
        """)
            .results(Outputs.text("value", "The running kernel's value; empty if it has no such parameter."));

    /**
     * Reads a kernel parameter. $1 name, $2 file or empty. Since version 207, systemd reads only sysctl.d, but Debian
     * up to 12, RHEL and SUSE have a link in sysctl.d to {@code /etc/sysctl.conf}. As in sysctl(8), dots and slashes
     * are swapped if the first separator is a dot, as in {@code net.ipv4.conf.eth0/5.forwarding}. In a container
     * {@code /proc/sys} may be read-only even for root.
     */
    private static final String OBSERVE = ShellResource.PRIVACY + """
        # A setting of the kernel
        echo "me=$(id -u)"
        f=$2
        if [ -z "$f" ]; then
          f=/etc/sysctl.d/99-sysctl.conf
          for l in /etc/sysctl.d/99-sysctl.conf /usr/lib/sysctl.d/99-sysctl.conf; do
            [ ! -L "$l" ] || f=/etc/sysctl.conf
          done
        fi
        echo "path=$f"
        d=$(readlink -m -- "$f") missing=
        echo "target=$d"
        ! is_private "$d" || echo private=yes
        [ ! -e "$d" ] || echo "stamp=$(stat -c %i/%.9Y -- "$d")"
        while d=${d%/*} && [ -n "$d" ] && [ ! -e "$d" ]; do missing=$d; done
        [ -z "$missing" ] || echo "missing=$missing"
        [ ! -e "$f" ] || { f=$(base64 -w 0 < "$f") && echo "file=$f"; } || exit
        case ${1%%/*} in *.*) p=$(echo "$1" | tr ./ /.) ;; *) p=$1 ;; esac
        p=/proc/sys/$p
        if [ -e "$p" ]; then
          echo "live=$(cat "$p" 2>/dev/null | tr '\\n\\t' '  ')"
          [ ! -w "$p" ] || echo settable=yes
        fi
        """;

    /**
     * Writes the file unless it was modified in the meantime. $1 file, $2 new content, $3 expected
     * current content (empty if the file may be missing).
     */
    private static final String WRITE = ShellResource.DURABLE + """
        f=$(readlink -m -- "$1") || exit
        if [ -e "$f" ]; then [ "$(cat -- "$f"; echo .)" = "$3." ] || exit 0
        elif [ -n "$3" ]; then exit 0
        fi
        mkdir -p -- "${f%/*}/" || exit
        t=$f.rappel.$$ new=
        # A copy has the owner, the mode and the SELinux label.
        if [ -e "$f" ]; then cp -a -- "$f" "$t"; else new=yes && (umask 022 && : > "$t"); fi &&
          printf %s "$2" > "$t" && replace_files "$t" "$f" || { rm -f -- "$t"; exit 1; }
        [ -z "$new" ] || ! command -v restorecon > /dev/null || restorecon -- "$f"
        """;

    @Override
    public ModuleSpec<SysctlArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Setting> observe(ModuleCall<SysctlArguments> call) {
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading(
                        OBSERVE, call.args().name(), call.args().sysctlFile().orElse("")),
                SysctlModule::read);
    }

    private static Setting read(ScriptResult reply) throws Failure {
        Map<String, String> output = ScriptFactory.parseOutput(reply, "cannot read the host's kernel parameters");
        return new Setting(
                output.getOrDefault("path", ""),
                Optional.ofNullable(output.get("file"))
                        .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)),
                Optional.ofNullable(output.get("missing")),
                Optional.ofNullable(output.get("live")).map(SysctlArguments::plain),
                output.containsKey("settable"),
                output.getOrDefault("me", "").equals("0"),
                output.getOrDefault("target", output.getOrDefault("path", "")),
                output.getOrDefault("stamp", ""),
                output.containsKey("private"));
    }

    /** Applies the edits of earlier tasks, which may set other parameters in the same file. */
    @Override
    public Setting predict(Setting observed, ModuleCall<SysctlArguments> call, List<Act> earlier) {
        return earlier.stream()
                .filter(act -> act.subject().equals(observed.path()))
                .flatMap(act -> act.difference().stream())
                .map(difference -> difference.after())
                .map(text -> text instanceof Value.Secret hidden ? hidden.reveal() : text)
                .filter(Value.Scalar.class::isInstance)
                .map(text -> ((Value.Scalar) text).written())
                .reduce((_, last) -> last)
                .map(text -> observed.holding(text, observed.live()))
                .orElse(observed);
    }

    @Override
    public Change<Setting> diff(Setting state, ModuleCall<SysctlArguments> call) {
        SysctlArguments args = call.args();
        String name = args.name();
        String old = state.file().orElse("");
        String text = edited(old, args);
        boolean live = args.state() == SysctlArguments.State.PRESENT
                && (args.sysctlSet() || (args.reload() && !text.equals(old)))
                && !args.value().map(SysctlArguments::plain).equals(state.live())
                && !(args.ignoreerrors() && state.live().isEmpty());
        if (live && state.live().isEmpty()) {
            return new Change.Blocked<>(
                    "the kernel has no parameter " + name,
                    "load the kernel module that provides it in an earlier task, correct `name`, or set `ignoreerrors:"
                            + " true` to only write the file",
                    Change.Lifted.BY_PROGRAMS);
        }
        if (!state.root() && (live || !text.equals(old))) {
            return ScriptFactory.onlyRoot("change kernel parameters");
        }
        if (live && !state.settable()) {
            return new Change.Blocked<>(
                    "cannot set " + name + ": the parameter is read-only, which is typical in containers",
                    "set it on the container's host, or use `reload: false` to only write the file");
        }
        List<Act> acts = new ArrayList<>();
        if (!text.equals(old)) {
            acts.add(new Act(
                            state.file().isEmpty() ? Act.Kind.CREATE : Act.Kind.CHANGE,
                            state.path(),
                            state.file().isEmpty() ? "new, 0644, root:root" : "content",
                            Optional.of(new Act.Difference(call.text("value", old), call.text("value", text))),
                            false,
                            List.of(
                                    BackupScripts.backUpAndNote(
                                            new HostPath(state.target()),
                                            Sha256.of(text.getBytes(StandardCharsets.UTF_8))),
                                    ScriptFactory.step(WRITE, state.path(), text, old)))
                    .withEffects(state.hidden() ? List.of(HiddenContent.PRIVATE_FILE) : List.of()));
        }
        if (live) {
            acts.add(Act.quiet(
                            Act.Kind.CHANGE,
                            name,
                            state.live().orElseThrow() + " → " + args.value().orElseThrow(),
                            set(name, args.value().orElseThrow()))
                    .withDetails(Map.of(
                            "before",
                            state.live().orElseThrow(),
                            "value",
                            args.value().orElseThrow())));
        }
        return acts.isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(acts, state.holding(text, live ? args.value() : state.live()), Set.of());
    }

    private static Step set(String name, String value) {
        return ScriptFactory.step("sysctl -q -w \"$1=$2\"", name, value);
    }

    /**
     * Returns the file's content with exactly one line for the parameter, or none if it should be
     * absent.
     */
    private static String edited(String text, SysctlArguments args) {
        String wanted = args.name() + " = " + args.value().orElse("").strip();
        boolean present = args.state() == SysctlArguments.State.PRESENT;
        List<String> lines = new ArrayList<>();
        boolean written = false;
        for (String line : text.lines().toList()) {
            int equals = line.indexOf('=');
            String key = equals < 0 ? "" : line.substring(0, equals).strip();
            if (!key.replaceFirst("^-", "").replace('/', '.').equals(args.name().replace('/', '.'))) {
                lines.add(line);
            } else if (present && !written) {
                String value = SysctlArguments.plain(line.substring(equals + 1));
                boolean same = args.value().map(SysctlArguments::plain).equals(Optional.of(value));
                lines.add(same ? line : wanted);
                written = true;
            }
        }
        if (present && !written) {
            lines.add(wanted);
        }
        boolean same = lines.equals(text.lines().toList());
        return same ? text : lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    @Override
    public Undo undo(Setting before, ModuleCall<SysctlArguments> call, Change.Some<Setting> change) {
        SysctlArguments args = call.args();
        HostPath file = new HostPath(before.target());
        List<Undo.Steps> parts = new ArrayList<>();
        for (Act act : change.acts()) {
            if (act.difference().isPresent()) {
                before.missingDirectory()
                        .map(top -> file.parent().missing(new HostPath(top).parent()))
                        .ifPresent(created -> parts.add(PathUndo.ofDirectories(created)));
                PathUndo.Original original =
                        before.file().isEmpty() ? PathUndo.Original.ABSENT : PathUndo.Original.stamped(before.stamp());
                parts.add(PathUndo.of(
                        file, original, PathUndo.Written.NOTED, !call.secret().isEmpty()));
            } else {
                String old = before.live().orElse("");
                parts.add(new Undo.Steps(List.of(
                        set(args.name(), old),
                        KernelParameter.inspection(
                                args.name(), old, args.value().orElse("")))));
            }
        }
        return PathUndo.combine(parts);
    }

    @Override
    public Value.MapValue result(Setting state, ModuleCall<SysctlArguments> call) {
        return new ResultBuilder().put("value", state.live().orElse("")).fields();
    }
}
