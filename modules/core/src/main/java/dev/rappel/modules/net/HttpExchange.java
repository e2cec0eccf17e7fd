package dev.rappel.modules.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.MessageToMessageDecoder;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The HTTP/1.1 client: sends one request over a blocking channel and reads the response. */
public final class HttpExchange {
    /** The size limit for a response body, which is held in memory. */
    static final int MAX_BODY_BYTES = 4 << 20;

    private static final int MAX_LINE_BYTES = 1 << 13;
    private static final int MAX_HEADER_BYTES = 1 << 16;

    private final ByteChannel channel;
    private final EmbeddedChannel codec =
            new EmbeddedChannel(new HttpClientCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, 1 << 13, false));

    /** Writes the body to a file. Only its beginning goes on to the reply, so that it may have any size. */
    private static final class Download extends MessageToMessageDecoder<HttpObject> {
        private final OutputStream out;
        private long size;

        Download(OutputStream out) {
            this.out = out;
        }

        @Override
        protected void decode(ChannelHandlerContext context, HttpObject part, List<Object> next) throws IOException {
            if (part instanceof HttpContent content && part.decoderResult().isSuccess()) {
                ByteBuf bytes = content.content();
                bytes.getBytes(bytes.readerIndex(), out, bytes.readableBytes());
                size += bytes.readableBytes();
                if (size > MAX_BODY_BYTES) {
                    bytes.clear();
                }
            } else if (part instanceof HttpResponse response
                    && HttpUtil.getContentLength(response, 0L) > MAX_BODY_BYTES) {
                response.headers().remove(HttpHeaderNames.CONTENT_LENGTH);
            }
            next.add(ReferenceCountUtil.retain(part));
        }
    }

    private HttpExchange(ByteChannel channel, Optional<OutputStream> download) {
        this.channel = channel;
        download.ifPresent(out -> codec.pipeline().addLast(new Download(out)));
        codec.pipeline().addLast(new HttpObjectAggregator(MAX_BODY_BYTES));
    }

    /**
     * Sends the request and waits for the complete response.
     *
     * @throws IOException with a user-facing message if there is no valid response
     */
    public static HttpReply send(ByteChannel channel, FullHttpRequest request) throws IOException {
        return send(channel, request, Optional.empty());
    }

    /** @param download receives the whole body */
    static HttpReply send(ByteChannel channel, FullHttpRequest request, Optional<OutputStream> download)
            throws IOException {
        HttpExchange exchange = new HttpExchange(channel, download);
        try {
            return exchange.send(request);
        } finally {
            boolean _ = exchange.codec.finishAndReleaseAll();
        }
    }

    private HttpReply send(FullHttpRequest request) throws IOException {
        boolean _ = codec.writeOutbound(request);
        for (ByteBuf part = codec.readOutbound(); part != null; part = codec.readOutbound()) {
            for (ByteBuffer bytes : part.nioBuffers()) {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            }
            part.release();
        }
        try {
            return readResponse();
        } catch (TooLongFrameException e) {
            throw new IOException("the response is larger than " + (MAX_BODY_BYTES >> 20) + " MiB", e);
        } catch (DecoderException e) {
            throw new IOException("cannot store the response: " + e.getMessage(), e);
        }
    }

    private HttpReply readResponse() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 14);
        boolean begun = false;
        while (true) {
            boolean hasMore = channel.read(buffer) >= 0;
            begun |= buffer.position() > 0;
            if (hasMore) {
                boolean _ = codec.writeInbound(Unpooled.copiedBuffer(buffer.flip()));
            } else {
                end();
            }
            buffer.clear();
            for (FullHttpResponse response = codec.readInbound(); response != null; response = codec.readInbound()) {
                try {
                    if (response.decoderResult().isFailure()) {
                        throw decodingError(response.decoderResult().cause());
                    }
                    // Other 1xx statuses are interim responses.
                    if (response.status().code() >= 200 || response.status().code() == 101) {
                        return reply(response);
                    }
                } finally {
                    response.release();
                }
            }
            if (!hasMore) {
                throw new EOFException(
                        begun
                                ? "the connection closed in the middle of the response"
                                : "the connection closed without a response");
            }
        }
    }

    /** Signals EOF to the codec, which completes a response that has no length. */
    private void end() {
        try {
            boolean _ = codec.finish();
        } catch (PrematureChannelClosureException cut) {
            // No response is decoded, so the caller reports the EOF.
        }
    }

    private static IOException decodingError(Throwable cause) {
        return cause instanceof TooLongFrameException
                ? new IOException("the response headers are larger than 64 KiB", cause)
                : new IOException("the response is not valid HTTP/1.1: " + cause.getMessage(), cause);
    }

    private static HttpReply reply(FullHttpResponse response) {
        Map<String, String> headers = new LinkedHashMap<>();
        response.headers()
                .forEach(header -> headers.merge(
                        header.getKey().toLowerCase(Locale.ROOT),
                        header.getValue().strip(),
                        (one, other) -> one + ", " + other));
        byte[] body = new byte[response.content().readableBytes()];
        response.content().readBytes(body);
        return HttpReply.of(response.status().code(), response.status().reasonPhrase(), headers, body);
    }
}
