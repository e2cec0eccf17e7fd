package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.keys.LoginKey;
import java.io.IOException;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/**
 * Public key authentication that signs only after the server has accepted the key. Each key is
 * tried with a single algorithm, because every attempt counts toward the server's limit.
 */
final class KeyLogin extends AbstractAuthMethod {
    private final LoginKey credential;

    KeyLogin(LoginKey credential) {
        super("publickey");
        this.credential = credential;
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message != Message.USERAUTH_60) {
            super.handle(message, packet);
            return;
        }
        SSHPacket request = request(true);
        byte[] data = new Buffer.PlainBuffer()
                .putString(params.getTransport().getSessionID())
                .putBuffer(request)
                .getCompactData();
        try {
            params.getTransport().write(request.putBytes(credential.signer().sign(data)));
        } catch (TransportException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new UserAuthException("cannot sign with " + credential.name(), e);
        }
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return request(false);
    }

    private SSHPacket request(boolean signed) throws UserAuthException {
        return super.buildReq()
                .putBoolean(signed)
                .putString(credential.algorithm())
                .putString(credential.publicKey().bytes());
    }
}
