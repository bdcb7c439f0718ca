package io.yike.redis;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Closes a connection on which Redis has stopped replying, so that Lettuce connects again. Lettuce's own timeout fails
/// only the command, and TCP keeps a connection to a vanished address for about 15 minutes.
final class ReplyTimeout extends ChannelDuplexHandler {

    /// Far longer than any command of Yike blocks.
    static final long SECONDS = 4;

    private @Nullable Future<?> closing;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        if (closing == null) {
            Runnable close = () -> {
                var _ = context.close();
            };
            closing = context.executor().schedule(close, SECONDS, TimeUnit.SECONDS);
        }
        super.write(context, message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (closing != null) {
            closing.cancel(false);
            closing = null;
        }
        super.channelRead(context, message);
    }
}
