package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.member.passwords.PasswordLog;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The steps of a join that cannot be performed by a script on the new host. */
sealed interface JoinStep extends Effect {
    String CLUSTER = "cluster";

    /**
     * Copies a file from another host, byte for byte.
     *
     * @param host the inventory name of the source host
     */
    record CopyFile(String host, String from, String to, MemberFileOwnership.Permissions permissions)
            implements JoinStep {}

    /** Cancels the cluster's downgrade, because a member without data cannot start while a downgrade is enabled. */
    record CancelDowngrade() implements JoinStep {
        @Override
        public Map<String, String> details() {
            return Map.of("downgrade", "cancel");
        }

        static Act act() {
            return Act.quiet(
                            Act.Kind.CHANGE,
                            "downgrade",
                            "enabled → off: the downgrade cannot finish with two voters, and no member can join while it is enabled")
                    .withEffects(List.of(new CancelDowngrade()));
        }
    }

    /** Makes the members write raft snapshots, so that the new one receives a database; see {@link PasswordLog}. */
    record TruncateLog() implements JoinStep {
        static Act act() {
            return PasswordLog.act().withEffects(List.of(new TruncateLog()));
        }
    }

    /** Adds the member to the cluster as a learner. */
    record Add(List<String> peerUrls) implements JoinStep {
        @Override
        public Map<String, String> details() {
            return Map.of("add", String.join(",", peerUrls));
        }

        static Act act(String name, List<String> peerUrls) {
            return Act.quiet(Act.Kind.CHANGE, CLUSTER, name + " added as a learner, at " + String.join(",", peerUrls))
                    .withEffects(List.of(new Add(peerUrls)));
        }
    }

    /** Starts the member and waits until it serves. */
    record Start() implements JoinStep {
        /**
         * @param files the member's configuration files
         */
        static Act act(String unit, Collection<String> files) {
            String script = ScriptFactory.text(JoinStep.class, "enable.sh");
            String[] arguments = Stream.concat(Stream.of(unit), files.stream()).toArray(String[]::new);
            return Act.quiet(Act.Kind.CHANGE, unit, "enabled and started", ScriptFactory.step(script, arguments))
                    .withEffects(List.of(new Start()));
        }

        static Act ofPod(String manifest) {
            return Act.quiet(Act.Kind.CHANGE, manifest, "started").withEffects(List.of(new Start()));
        }
    }

    /** Promotes the learner once it has caught up. */
    record Promote(List<String> peerUrls) implements JoinStep {
        @Override
        public Map<String, String> details() {
            return Map.of("promote", String.join(",", peerUrls));
        }

        static Act act(String name, List<String> peerUrls) {
            return Act.quiet(Act.Kind.CHANGE, CLUSTER, name + " promoted to voter once it has caught up")
                    .withEffects(List.of(new Promote(peerUrls)));
        }
    }
}
