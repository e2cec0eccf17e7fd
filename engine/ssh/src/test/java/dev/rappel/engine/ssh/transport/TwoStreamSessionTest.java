package dev.rappel.engine.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.SessionChannel;
import net.schmizz.sshj.transport.Transport;
import org.junit.jupiter.api.Test;

final class TwoStreamSessionTest {
    private static final int WINDOW = 100;

    private final CountDownLatch announced = new CountDownLatch(1);
    private final CountDownLatch received = new CountDownLatch(1);

    @Test
    void data_may_arrive_before_the_other_stream_has_counted_the_window_that_it_announced() throws Exception {
        SessionChannel session = new TwoStreamSession(connection());

        sendErrorWhileOutputIsRead(session);

        assertThat(session.getErrorStream().available()).isEqualTo(WINDOW);
    }

    /** Once this fails, SSHJ is mended and the subclass can go. */
    @Test
    void the_library_alone_takes_that_for_an_overrun() {
        assertThatThrownBy(() -> sendErrorWhileOutputIsRead(new SessionChannel(connection())))
                .isInstanceOf(ConnectionException.class);
    }

    private void sendErrorWhileOutputIsRead(SessionChannel session) throws Exception {
        session.handle(Message.CHANNEL_DATA, new SSHPacket().putString(new byte[WINDOW]));
        Thread.ofPlatform()
                .daemon()
                .start(new FutureTask<>(() -> session.getInputStream().readNBytes(WINDOW)));
        announced.await();
        try {
            session.handle(
                    Message.CHANNEL_EXTENDED_DATA, new SSHPacket().putUInt32(1).putString(new byte[WINDOW]));
        } finally {
            received.countDown();
        }
    }

    /** Returns a connection whose writes return only once the receiver waits for them, or has done without. */
    private net.schmizz.sshj.connection.Connection connection() {
        Thread receiver = Thread.currentThread();
        Transport transport = stub(Transport.class, method -> switch (method) {
            case "getConfig" -> config();
            default -> {
                announced.countDown();
                while (receiver.getState() != Thread.State.TIMED_WAITING && received.getCount() > 0) {
                    LockSupport.parkNanos(100_000);
                }
                yield 0L;
            }
        });
        return stub(net.schmizz.sshj.connection.Connection.class, method -> switch (method) {
            case "getTransport" -> transport;
            case "getWindowSize" -> (long) WINDOW;
            default -> WINDOW;
        });
    }

    private static Config config() {
        return stub(Config.class, method -> method.equals("getLoggerFactory") ? LoggerFactory.DEFAULT : 1 << 20);
    }

    private static <T> T stub(Class<T> type, Function<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, _) -> answers.apply(method.getName())));
    }
}
