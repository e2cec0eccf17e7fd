package dev.rappel.ansible.modules.command;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;

/** Arguments of Ansible's {@code async_status}. */
public record AsyncStatusArguments(
        @Doc("The `ansible_job_id` of a task with `poll: 0` that ran as the same user.")
        @ExampleValue("\"{{ job.ansible_job_id }}\"")
        String jid,

        @Doc("Whether to report the job, or to remove its output. Neither stops it.") @DefaultValue("status")
        Mode mode) {

    /** What to do with the job. */
    public enum Mode {
        STATUS,
        CLEANUP
    }

    public AsyncStatusArguments {
        if (!jid.matches("\\w[\\w.]*")) {
            throw new IllegalArgumentException("`jid` is not the ID of a job");
        }
    }
}
