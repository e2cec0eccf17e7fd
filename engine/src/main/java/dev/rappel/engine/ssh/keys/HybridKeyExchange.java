package dev.rappel.engine.ssh.keys;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.util.function.Supplier;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.digest.Digest;
import net.schmizz.sshj.transport.digest.SHA256;
import net.schmizz.sshj.transport.digest.SHA512;
import net.schmizz.sshj.transport.kex.KeyExchange;
import net.schmizz.sshj.transport.kex.KeyExchangeBase;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.AsymmetricCipherKeyPairGenerator;
import org.bouncycastle.crypto.EncapsulatedSecretExtractor;
import org.bouncycastle.crypto.KeyGenerationParameters;
import org.bouncycastle.crypto.generators.MLKEMKeyPairGenerator;
import org.bouncycastle.crypto.kems.MLKEMExtractor;
import org.bouncycastle.crypto.params.MLKEMKeyGenerationParameters;
import org.bouncycastle.crypto.params.MLKEMParameters;
import org.bouncycastle.crypto.params.MLKEMPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLKEMPublicKeyParameters;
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
 * Post-quantum hybrid key exchange. The session key is
 * the hash of a KEM secret and an X25519 shared secret. Available in OpenSSH since 9.0 (sntrup761)
 * and 9.9 (ML-KEM); specified in draft-ietf-sshm-ntruprime-ssh and
 * draft-ietf-sshm-mlkem-hybrid-kex.
 */
final class HybridKeyExchange extends KeyExchangeBase {
    static final Factory.Named<KeyExchange> MLKEM768 =
            new Named("mlkem768x25519-sha256", SHA256::new, Capsule::mlkem768);
    static final Factory.Named<KeyExchange> SNTRUP761 =
            new Named("sntrup761x25519-sha512", SHA512::new, Capsule::sntrup761);

    /** The sntrup761 key exchange under its pre-standard OpenSSH name. */
    static final Factory.Named<KeyExchange> SNTRUP761_OPENSSH =
            new Named("sntrup761x25519-sha512@openssh.com", SHA512::new, Capsule::sntrup761);

    private record Named(String name, Supplier<Digest> digest, Supplier<Capsule> capsule)
            implements Factory.Named<KeyExchange> {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public KeyExchange create() {
            return new HybridKeyExchange(digest.get(), capsule.get());
        }
    }

    /** The client's side of the key encapsulation mechanism (KEM). */
    private static final class Capsule {
        /** The public encapsulation key. */
        private final byte[] key;

        /** Decapsulates the host's ciphertext. */
        private final EncapsulatedSecretExtractor opener;

        private Capsule(byte[] key, EncapsulatedSecretExtractor opener) {
            this.key = key;
            this.opener = opener;
        }

        static Capsule mlkem768() {
            AsymmetricCipherKeyPair pair = pair(
                    new MLKEMKeyPairGenerator(),
                    new MLKEMKeyGenerationParameters(new SecureRandom(), MLKEMParameters.ml_kem_768));
            return new Capsule(
                    ((MLKEMPublicKeyParameters) pair.getPublic()).getEncoded(),
                    new MLKEMExtractor((MLKEMPrivateKeyParameters) pair.getPrivate()));
        }

        static Capsule sntrup761() {
            AsymmetricCipherKeyPair pair = pair(
                    new SNTRUPrimeKeyPairGenerator(),
                    new SNTRUPrimeKeyGenerationParameters(new SecureRandom(), SNTRUPrimeParameters.sntrup761));
            return new Capsule(
                    ((SNTRUPrimePublicKeyParameters) pair.getPublic()).getEncoded(),
                    new SNTRUPrimeKEMExtractor((SNTRUPrimePrivateKeyParameters) pair.getPrivate()));
        }

        private static AsymmetricCipherKeyPair pair(
                AsymmetricCipherKeyPairGenerator generator, KeyGenerationParameters parameters) {
            generator.init(parameters);
            return generator.generateKeyPair();
        }
    }

    /**
     * The shared secret. The hybrid key exchanges hash it as a byte string, but SSHJ expects a BigInteger and calls
     * {@code toByteArray()} on it.
     */
    private static final class Key extends BigInteger {
        private static final long serialVersionUID = 1L;

        private final byte[] bytes;

        Key(byte[] bytes) {
            super(1, bytes);
            this.bytes = bytes;
        }

        @Override
        public byte[] toByteArray() {
            return bytes.clone();
        }
    }

    private final Capsule capsule;
    private final X25519PrivateKeyParameters curve = new X25519PrivateKeyParameters(new SecureRandom());
    private final byte[] sent;
    private BigInteger key = BigInteger.ZERO;

    private HybridKeyExchange(Digest digest, Capsule capsule) {
        super(digest);
        this.capsule = capsule;
        this.sent = Arrays.concatenate(capsule.key, curve.generatePublicKey().getEncoded());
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
            key = new Key(digested(secrets(reply)));
            H = digested(initializedBuffer()
                    .putString(hostKeyBlob)
                    .putBytes(sent)
                    .putBytes(reply)
                    .putMPInt(key)
                    .getCompactData());
            check(signed);
            return true;
        } catch (Buffer.BufferException e) {
            throw new TransportException(e);
        }
    }

    private byte[] secrets(byte[] reply) throws TransportException {
        int length = capsule.opener.getEncapsulationLength();
        if (reply.length != length + X25519PublicKeyParameters.KEY_SIZE) {
            throw failed("the host's key exchange reply has an invalid length of " + reply.length + " bytes");
        }
        byte[] agreed = new byte[X25519PrivateKeyParameters.SECRET_SIZE];
        curve.generateSecret(new X25519PublicKeyParameters(reply, length), agreed, 0);
        return Arrays.concatenate(capsule.opener.extractSecret(Arrays.copyOf(reply, length)), agreed);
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
    public BigInteger getK() {
        return key;
    }
}
