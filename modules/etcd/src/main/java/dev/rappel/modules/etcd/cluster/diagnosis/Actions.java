package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.module.RollbackRecipe;
import java.util.List;
import java.util.Optional;

/** Builds remedies, and the playbook runs in them. */
final class Actions {
    static final String HEALTH = "etcd-health.yml";
    static final String REPLACE = "etcd-replace-member.yml";

    /** The variables that say what one job is to do. They must not carry over to the next; the engine drops the waivers. */
    private static final List<String> JOB_VARIABLES = List.of(
            DiagnosisSettings.LOST_HOSTS,
            "etcd_archive",
            "etcd_archives",
            "etcd_before_restore",
            "etcd_check_passwords",
            "etcd_compare_hashes",
            "etcd_delete_old_data",
            "etcd_drop_old_authority",
            "etcd_remove",
            "etcd_require_tls",
            "etcd_restart_all",
            "etcd_rotate_ca",
            "etcd_snapshot",
            "etcd_snapshot_from",
            "etcd_target",
            "tune");

    private Actions() {}

    static Remedy.RunsPlaybook run(String playbook, String... variables) {
        return run(playbook, List.of(variables), List.of());
    }

    static Remedy.RunsPlaybook run(String playbook, List<String> variables, List<RollbackRecipe.Input> inputs) {
        return new Remedy.RunsPlaybook(
                new RollbackRecipe(Optional.of(playbook), variables, inputs, JOB_VARIABLES, Optional.empty()),
                Optional.empty());
    }

    static Remedy.RunsPlaybook remove(List<String> members) {
        return run(REPLACE, "etcd_remove=" + String.join(",", members));
    }

    static Remedy repair(List<String> hosts, String finding, List<? extends Remedy.Action> actions) {
        return new Remedy(
                Remedy.Kind.REPAIR, (hosts.isEmpty() ? "" : list(hosts) + ": ") + finding, hosts, List.copyOf(actions));
    }

    static Remedy fallback(String condition, List<? extends Remedy.Action> actions) {
        return new Remedy(Remedy.Kind.FALLBACK, condition, List.of(), List.copyOf(actions));
    }

    static String list(List<String> names) {
        return String.join(", ", names);
    }
}
