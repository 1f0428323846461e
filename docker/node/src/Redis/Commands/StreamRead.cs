using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

/// <summary>The options of <c>XREAD [COUNT n] [BLOCK ms] STREAMS key… id…</c>.</summary>
/// <param name="Count">The most entries of each stream; <see cref="long.MaxValue"/> without a limit.</param>
/// <param name="BlockMs">How long to wait for an entry, 0 for no limit; null without BLOCK.</param>
/// <param name="FirstKey">The position of the first key.</param>
/// <param name="Keys">The number of keys. As many ids follow them.</param>
internal readonly record struct StreamRead(long Count, long? BlockMs, int FirstKey, int Keys)
{
    /// <exception cref="CommandException">The command is malformed.</exception>
    public static StreamRead Parse(Arguments arguments)
    {
        long count = 0;
        long? block = null;
        int place = 1;
        for (; place + 1 < arguments.Count && !arguments.Is(place, "STREAMS"u8); place += 2)
        {
            if (arguments.Is(place, "COUNT"u8))
                count = arguments.Integer(place + 1);
            else if (arguments.Is(place, "BLOCK"u8) && arguments.Integer(place + 1) >= 0)
                block = arguments.Integer(place + 1);
            else
                throw CommandException.Syntax();
        }

        int words = arguments.Count - place - 1;
        if (words <= 0 || words % 2 != 0)
            throw CommandException.Syntax();

        return new StreamRead(count > 0 ? count : long.MaxValue, block, place + 1, words / 2);
    }
}
