package dev.rappel.engine.ssh.keys;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SecureRandom;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.digest.SHA512;
import net.schmizz.sshj.transport.kex.KeyExchange;
import net.schmizz.sshj.transport.kex.KeyExchangeBase;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.params.X25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.X25519PublicKeyParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKEMExtractor;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKeyGenerationParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKeyPairGenerator;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimePrivateKeyParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimePublicKeyParameters;
import org.bouncycastle.util.Arrays;

/**
 * The post-quantum key exchange of OpenSSH 9.0 and later, which SSHJ lacks. The session key is the hash of an sntrup761
 * secret and an X25519 shared secret, as draft-ietf-sshm-ntruprime-ssh specifies.
 */
final class SntrupKeyExchange extends KeyExchangeBase {
    static final Factory.Named<KeyExchange> STANDARD = new Named("sntrup761x25519-sha512");

    /** The same exchange under its earlier name. */
    static final Factory.Named<KeyExchange> OPENSSH = new Named("sntrup761x25519-sha512@openssh.com");

    private record Named(String getName) implements Factory.Named<KeyExchange> {
        @Override
        public KeyExchange create() {
            return new SntrupKeyExchange();
        }
    }

    private final X25519PrivateKeyParameters curve = new X25519PrivateKeyParameters(new SecureRandom());
    private final SNTRUPrimeKEMExtractor extractor;
    private final byte[] sent;
    private byte[] secret = new byte[0];

    private SntrupKeyExchange() {
        super(new SHA512());
        SNTRUPrimeKeyPairGenerator generator = new SNTRUPrimeKeyPairGenerator();
        generator.init(new SNTRUPrimeKeyGenerationParameters(new SecureRandom(), SNTRUPrimeParameters.sntrup761));
        AsymmetricCipherKeyPair pair = generator.generateKeyPair();
        extractor = new SNTRUPrimeKEMExtractor((SNTRUPrimePrivateKeyParameters) pair.getPrivate());
        sent = Arrays.concatenate(
                ((SNTRUPrimePublicKeyParameters) pair.getPublic()).getEncoded(),
                curve.generatePublicKey().getEncoded());
    }

    @Override
    public void init(
            Transport transport, String serverVersion, String clientVersion, byte[] serverOffer, byte[] clientOffer)
            throws GeneralSecurityException, TransportException {
        super.init(transport, serverVersion, clientVersion, serverOffer, clientOffer);
        digest.init();
        transport.write(new SSHPacket(Message.KEXDH_INIT).putBytes(sent));
    }

    @Override
    public boolean next(Message message, SSHPacket packet) throws GeneralSecurityException, TransportException {
        if (message != Message.KEXDH_31) {
            throw failed("unexpected " + message);
        }
        try {
            byte[] hostKeyBlob = packet.readBytes();
            byte[] reply = packet.readBytes();
            byte[] signed = packet.readBytes();
            hostKey = new Buffer.PlainBuffer(hostKeyBlob).readPublicKey();
            secret = digested(secrets(reply));
            H = digested(initializedBuffer()
                    .putString(hostKeyBlob)
                    .putBytes(sent)
                    .putBytes(reply)
                    .putBytes(secret)
                    .getCompactData());
            check(signed);
            return true;
        } catch (Buffer.BufferException e) {
            throw new TransportException(e);
        }
    }

    private byte[] secrets(byte[] reply) throws TransportException {
        int length = extractor.getEncapsulationLength();
        if (reply.length != length + X25519PublicKeyParameters.KEY_SIZE) {
            throw failed("the host's key exchange reply has an invalid length of " + reply.length + " bytes");
        }
        byte[] agreed = new byte[X25519PrivateKeyParameters.SECRET_SIZE];
        curve.generateSecret(new X25519PublicKeyParameters(reply, length), agreed, 0);
        return Arrays.concatenate(extractor.extractSecret(Arrays.copyOf(reply, length)), agreed);
    }

    private byte[] digested(byte[] bytes) {
        digest.update(bytes);
        return digest.digest();
    }

    private void check(byte[] signed) throws TransportException {
        Signature signature = trans.getHostKeyAlgorithm().newSignature();
        PublicKey signer = hostKey instanceof Certificate<?> certificate ? certificate.getKey() : hostKey;
        signature.initVerify(signer);
        signature.update(H, 0, H.length);
        if (!signature.verify(signed)) {
            throw failed("the host's key exchange signature is invalid");
        }
    }

    private static TransportException failed(String why) {
        return new TransportException(DisconnectReason.KEY_EXCHANGE_FAILED, why);
    }

    @Override
    public void putSharedSecret(Buffer.PlainBuffer buffer) {
        buffer.putBytes(secret);
    }

    @Override
    public BigInteger getK() {
        throw new UnsupportedOperationException("the shared secret is a byte string, not a number");
    }
}
