package dev.rappel.engine.ssh.transport;

import java.io.IOException;
import java.time.Duration;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.channel.ChannelInputStream;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.SessionChannel;

/**
 * A session whose command may write much to both of its outputs.
 *
 * <p>The two streams share one window, but SSHJ locks each on its own. A reader tells the host that the window has grown, and
 * only then counts that itself. If the host's next data for the other stream arrives in between, SSHJ takes it for an overrun
 * and closes the connection.
 */
final class TwoStreamSession extends SessionChannel {
    /** After this long, the host has really sent more than it may. */
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(5);

    TwoStreamSession(net.schmizz.sshj.connection.Connection connection) {
        super(connection);
    }

    static Session start(net.schmizz.sshj.connection.Connection channels) throws IOException {
        if (!channels.getTransport().isRunning()) {
            throw new IOException("the connection was lost");
        }
        TwoStreamSession session = new TwoStreamSession(channels);
        session.open();
        return session;
    }

    @Override
    protected void receiveInto(ChannelInputStream stream, SSHPacket packet) throws SSHException {
        try {
            int start = packet.rpos();
            long length = packet.readUInt32();
            packet.rpos(start);
            long end = System.nanoTime() + COUNT_TIMEOUT.toNanos();
            while (getLocalWinSize() < length && System.nanoTime() - end < 0) {
                Thread.sleep(1);
            }
        } catch (Buffer.BufferException e) {
            throw new SSHException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SSHException(e);
        }
        super.receiveInto(stream, packet);
    }
}
