package dev.rappel.engine.ssh;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;

/** The same tests with the installed ssh. */
@LabTest
@Tag("slow")
final class OpenSshConnectIT extends ConnectIT {
    @Override
    SshTransport transport() {
        return SshTransport.SSH;
    }

    // These concern only the built-in client, and an override without @Test does not run. SshLoginsIT has their
    // counterparts.

    @Override
    void each_algorithm_that_is_offered_works() {}

    @Override
    void limits_on_attempts_and_algorithms_are_respected() {}

    @Override
    void the_agent_logs_in_and_its_many_keys_do_not_use_up_the_tries() {}

    @Override
    void a_passphrase_is_asked_for_once_and_again_only_where_it_was_wrong() {}
}
