package dev.rappel.cli.terminal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import dev.rappel.engine.secret.KnownSecrets;
import java.nio.file.Path;
import java.time.Instant;
import org.slf4j.LoggerFactory;

/** The debug log file of a run, with secrets masked. */
public final class DebugLog implements AutoCloseable {
    private final FileAppender<ILoggingEvent> appender;

    private DebugLog(FileAppender<ILoggingEvent> appender) {
        this.appender = appender;
    }

    public static DebugLog open(Path file, KnownSecrets secrets) {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            throw new IllegalStateException("the logging backend is not Logback");
        }
        Lines layout = new Lines(secrets);
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout);
        encoder.start();
        FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setContext(context);
        appender.setName("run");
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        appender.start();
        var root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.DEBUG);
        root.addAppender(appender);
        // These loggers report every packet and add nothing to Rappel's own error messages.
        context.getLogger("net.schmizz").setLevel(Level.OFF);
        context.getLogger("com.hierynomus").setLevel(Level.OFF);
        context.getLogger("io.netty").setLevel(Level.INFO);
        context.getLogger("io.grpc").setLevel(Level.INFO);
        return new DebugLog(appender);
    }

    @Override
    public void close() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            var root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
            root.setLevel(Level.OFF);
            root.detachAppender(appender);
        }
        appender.stop();
    }

    /** Formats one line per event. Logback's own layout takes 100 ms to parse its pattern. */
    private static final class Lines extends LayoutBase<ILoggingEvent> {
        private final KnownSecrets secrets;

        Lines(KnownSecrets secrets) {
            this.secrets = secrets;
        }

        @Override
        public String doLayout(ILoggingEvent event) {
            String logger = event.getLoggerName();
            IThrowableProxy thrown = event.getThrowableProxy();
            return secrets.mask(Instant.ofEpochMilli(event.getTimeStamp())
                    + " "
                    + event.getLevel()
                    + " "
                    + logger.substring(logger.lastIndexOf('.') + 1)
                    + ": "
                    + event.getFormattedMessage()
                    + System.lineSeparator()
                    + (thrown == null ? "" : ThrowableProxyUtil.asString(thrown)));
        }
    }
}
