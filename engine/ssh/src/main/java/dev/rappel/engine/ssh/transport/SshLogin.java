package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.keys.LoginKey;
import dev.rappel.engine.ssh.keys.PublicKeyBlob;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AuthKeyboardInteractive;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthNone;
import net.schmizz.sshj.userauth.method.AuthPassword;
import net.schmizz.sshj.userauth.method.PasswordResponseProvider;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.PasswordUtils;

/**
 * Authenticates on one connection. Offers only methods that the host allows, because the host disconnects after
 * {@code MaxAuthTries} attempts.
 */
final class SshLogin {
    private static final String PUBLIC_KEY = "publickey";

    /** The message with which sshd disconnects when {@code MaxAuthTries} is reached. */
    private static final String TOO_MANY = "Too many authentication failures";

    /**
     * Matches the prompts that are answered with the password. This is the same rule as in sshpass, which Ansible
     * uses.
     */
    static final Pattern PROMPT = Pattern.compile(".*assword.*", Pattern.DOTALL);

    private final String user;
    private final List<String> tried = new CopyOnWriteArrayList<>();
    private volatile Collection<String> allowed = List.of();
    private final AtomicInteger keys = new AtomicInteger();
    private volatile boolean hadPartialSuccess;
    private volatile boolean ended;
    private volatile boolean askedForCode;
    private volatile Optional<PublicKeyBlob> acceptedKey = Optional.empty();

    SshLogin(String user) {
        this.user = user;
    }

    /** The login methods that were offered to the host. */
    List<String> offeredMethods() {
        return tried;
    }

    /** The number of keys that were offered. */
    int keys() {
        return keys.get();
    }

    /** Returns the authentication methods that the host allows; empty if it has not listed them. */
    Collection<String> allowed() {
        return allowed;
    }

    /** Whether another key could succeed on a new connection. */
    boolean takesKeys() {
        return allowed.isEmpty() || allowed.contains(PUBLIC_KEY);
    }

    /** Whether the host reported partial success and requires another method. */
    boolean hadPartialSuccess() {
        return hadPartialSuccess;
    }

    /**
     * Tries the credentials in order.
     *
     * @return whether authentication succeeded
     */
    boolean authenticate(SSHClient client, List<LoginKey> credentials, Optional<Value.Secret> password)
            throws IOException {
        // The "none" method only queries the allowed methods. With keys alone, the first key does
        // that.
        if ((credentials.isEmpty() || password.isPresent()) && accepted(client, new AuthNone())) {
            return true;
        }
        for (LoginKey key : credentials) {
            if (!allows(PUBLIC_KEY)) {
                break;
            }
            tried.add(key.name());
            int _ = keys.incrementAndGet();
            if (accepted(client, new KeyLogin(key))) {
                acceptedKey = Optional.of(key.publicKey());
                return true;
            }
        }
        if (password.isPresent() && (allows("password") || allows("keyboard-interactive"))) {
            if (allows("password")) {
                recordPassword();
                if (accepted(client, new AuthPassword(finder(password.get())))) {
                    return true;
                } else if (!hadPartialSuccess) {
                    // keyboard-interactive checks the same account, and a second failure could lock
                    // it.
                    return false;
                }
            }
            return allows("keyboard-interactive")
                    && accepted(client, new AuthKeyboardInteractive(passwordOnly(password.get())));
        }
        return false;
    }

    /** Whether the host currently allows the method. Returns true if the host has not listed its methods yet. */
    private boolean allows(String method) {
        return !ended && (allowed.isEmpty() || allowed.contains(method));
    }

    /** Whether the host has asked for something other than a password. */
    boolean askedForCode() {
        return askedForCode;
    }

    Optional<PublicKeyBlob> acceptedKey() {
        return acceptedKey;
    }

    private void recordPassword() {
        if (!tried.contains(ConnectFailureExplainer.PASSWORD)) {
            tried.add(ConnectFailureExplainer.PASSWORD);
        }
    }

    private PasswordResponseProvider passwordOnly(Value.Secret password) {
        return new PasswordResponseProvider(finder(password), PROMPT) {
            @Override
            public char[] getResponse(String prompt, boolean echo) {
                if (echo || !PROMPT.matcher(prompt).matches()) {
                    askedForCode = true;
                    // This ends the connection. SSHJ would send an empty answer, which counts toward a lock-out.
                    throw new IllegalStateException("no answer to: " + prompt);
                }
                recordPassword();
                return super.getResponse(prompt, echo);
            }
        };
    }

    private static PasswordFinder finder(Value.Secret password) {
        return PasswordUtils.createOneOff(
                password.reveal() instanceof Value.Scalar text ? text.written().toCharArray() : new char[0]);
    }

    private boolean accepted(SSHClient client, AuthMethod method) throws IOException {
        try {
            client.auth(user, method);
            return true;
        } catch (UserAuthException | TransportException e) {
            boolean over = isTooManyFailures(e);
            ended = over || isTransportError(e);
            if (ended && !over && allowed.isEmpty()) {
                // The connection failed before any credential was rejected.
                throw e;
            }
            if (!ended) {
                allowed = List.copyOf(client.getUserAuth().getAllowedMethods());
                hadPartialSuccess = client.getUserAuth().hadPartialSuccess();
            }
            return false;
        }
    }

    private static boolean isTooManyFailures(Throwable error) {
        return String.valueOf(error.getMessage()).contains(TOO_MANY)
                || (error.getCause() != null && isTooManyFailures(error.getCause()));
    }

    private static boolean isTransportError(Throwable error) {
        return error instanceof TransportException || (error.getCause() != null && isTransportError(error.getCause()));
    }
}
