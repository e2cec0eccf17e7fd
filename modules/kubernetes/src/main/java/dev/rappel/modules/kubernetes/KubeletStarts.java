package dev.rappel.modules.kubernetes;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.systemd.ProcessFinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes the starts of a kubelet that replace or stop a guarded static pod. The pods outlive their kubelet, which
 * applies all changes to their manifests as soon as it runs again.
 */
final class KubeletStarts {
    private static final String SCRIPT =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(KubeletStarts.class, "unapplied.sh");

    private static final Set<Disruption.Target> KUBELET =
            Set.of(new Disruption.Unit("kubelet.service"), new Disruption.Unit("kubelet"));

    private KubeletStarts() {}

    /** What a pod's manifest will make a starting kubelet do. */
    private enum Pending {
        CURRENT,
        CHANGED,
        REMOVED
    }

    private record Pod(String binary, Pending pending, HostPath manifest) {
        static Pod parse(String line) {
            String[] fields = line.split("\t", 3);
            return new Pod(fields[0], Pending.valueOf(fields[1].toUpperCase(Locale.ROOT)), new HostPath(fields[2]));
        }
    }

    /** Whether an act starts or restarts the kubelet, or may. */
    static boolean startsKubelet(Act act) {
        return complete(act).effects().stream().anyMatch(effect -> switch (effect) {
            case ServiceStart(Disruption.Target target) -> KUBELET.contains(target);
            case MayStart start -> KUBELET.contains(start.target());
            case Disruption(Disruption.Target target, Disruption.Extent extent) ->
                KUBELET.contains(target) && extent != Disruption.Extent.LASTING;
            default -> false;
        });
    }

    /** Returns the act as if it had declared its inferred effects. */
    private static Act complete(Act act) {
        return act.withAddedEffects(act.effects(InferredEffects.class)
                .flatMap(inferred -> inferred.effects().stream())
                .toList());
    }

    private static boolean stopsKubelet(Act act) {
        return complete(act)
                .effects(Disruption.class)
                .anyMatch(disruption ->
                        KUBELET.contains(disruption.target()) && disruption.extent() == Disruption.Extent.LASTING);
    }

    /** Whether the kubelet will be running after some planned acts. */
    static boolean runsAfter(List<Act> earlier, boolean runsNow) {
        boolean runs = runsNow;
        for (Act act : earlier) {
            runs = startsKubelet(act) || (runs && !stopsKubelet(act));
        }
        return runs;
    }

    /**
     * Returns the act with the interruptions of the pods. They are inferred rather than declared, because a plan cannot
     * know every edit, and the run must guard the start all the same.
     */
    static Act withInferredEffects(Act act, List<Act> earlier, HostAccess host) throws Failure, InterruptedException {
        String[] binaries = ManifestCommands.PODS.toArray(String[]::new);
        KeywordLines lines = KeywordLines.parse(
                SafetyQuery.of("the static pods", SCRIPT, binaries).output(host));
        List<Effect> effects = new ArrayList<>();
        for (String line : lines.all("pod")) {
            Pod pod = Pod.parse(line);
            Pending pending = pendingAfter(earlier, pod, lines.all("kubelet").contains("running"));
            if (pending == Pending.CURRENT) {
                continue;
            }
            Disruption.Target target = new Disruption.Container(pod.binary());
            if (pending == Pending.CHANGED) {
                Collections.addAll(
                        effects, new Disruption(target, Disruption.Extent.TEMPORARY), new ServiceStart(target));
            } else {
                // The manifest may be in a directory that only the running kubelet's arguments name.
                effects.add(new Disruption(target, Disruption.Extent.UNKNOWN));
            }
            effects.add(new Disruption.Delayed(ManifestEdits.awaitStop(pod.binary(), pod.manifest(), Duration.ZERO)));
        }
        return effects.isEmpty() ? act : act.withAddedEffects(List.of(new InferredEffects(effects)));
    }

    private static Pending pendingAfter(List<Act> earlier, Pod pod, boolean runsNow) {
        Disruption.Target target = new Disruption.Container(pod.binary());
        Pending pending = pod.pending();
        boolean runs = runsNow;
        for (Act act : earlier) {
            runs = runsAfter(List.of(act), runs);
            Optional<Disruption> edit = complete(act)
                    .effects(Disruption.class)
                    .filter(disruption -> disruption.target().equals(target))
                    .findFirst();
            if (startsKubelet(act) || (runs && edit.isPresent())) {
                pending = Pending.CURRENT;
            } else if (edit.isPresent()) {
                pending = edit.get().extent() == Disruption.Extent.LASTING ? Pending.REMOVED : Pending.CHANGED;
            }
        }
        return pending;
    }
}
