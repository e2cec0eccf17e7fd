package dev.rappel.engine.ssh;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;

/** The same tests with the installed ssh. */
@LabTest
@Tag("slow")
final class OpenSshHostConnectionsIT extends HostConnectionsIT {
    @Override
    SshTransport transport() {
        return SshTransport.SSH;
    }
}
