package dev.rappel.engine.ssh.transport;

import com.hierynomus.sshj.key.KeyAlgorithm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.DisconnectListener;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.verification.AlgorithmsVerifier;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;

/** The part of SSHJ's transport interface that its channels use. Another program has done the handshake and the login. */
interface EstablishedTransport extends Transport {
    @Override
    default boolean isAuthenticated() {
        return true;
    }

    @Override
    default int getTimeoutMs() {
        return getConfig().getTimeoutMs();
    }

    @Override
    default void disconnect() {
        die(new IOException("the connection has been closed"));
    }

    @Override
    default void disconnect(DisconnectReason reason) {
        disconnect();
    }

    @Override
    default void disconnect(DisconnectReason reason, String message) {
        disconnect();
    }

    @Override
    default void init(String host, int port, InputStream in, OutputStream out) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void addHostKeyVerifier(HostKeyVerifier verifier) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void addAlgorithmsVerifier(AlgorithmsVerifier verifier) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void doKex() {
        throw new UnsupportedOperationException();
    }

    @Override
    default String getClientVersion() {
        throw new UnsupportedOperationException();
    }

    @Override
    default String getServerVersion() {
        throw new UnsupportedOperationException();
    }

    @Override
    default String getRemoteHost() {
        throw new UnsupportedOperationException();
    }

    @Override
    default int getRemotePort() {
        throw new UnsupportedOperationException();
    }

    @Override
    default InetSocketAddress getRemoteSocketAddress() {
        throw new UnsupportedOperationException();
    }

    @Override
    default byte[] getSessionID() {
        throw new UnsupportedOperationException();
    }

    @Override
    default KeyAlgorithm getHostKeyAlgorithm() {
        throw new UnsupportedOperationException();
    }

    @Override
    default List<KeyAlgorithm> getClientKeyAlgorithms(KeyType type) {
        throw new UnsupportedOperationException();
    }

    @Override
    default List<String> getServerSignatureAlgorithms() {
        throw new UnsupportedOperationException();
    }

    @Override
    default Service getService() {
        throw new UnsupportedOperationException();
    }

    @Override
    default void reqService(Service service) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void setService(Service service) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void setAuthenticated() {
        throw new UnsupportedOperationException();
    }

    @Override
    default void setTimeoutMs(int timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    default long sendUnimplemented() {
        throw new UnsupportedOperationException();
    }

    @Override
    default void join() {
        throw new UnsupportedOperationException();
    }

    @Override
    default void join(int timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void setDisconnectListener(DisconnectListener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    default DisconnectListener getDisconnectListener() {
        throw new UnsupportedOperationException();
    }
}
