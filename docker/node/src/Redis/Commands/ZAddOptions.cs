using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

/// <summary>The conditions of ZADD: NX, XX, GT and LT. The real node has neither CH nor INCR.</summary>
/// <param name="FirstScore">The index of the first score argument.</param>
internal readonly record struct ZAddOptions(int FirstScore)
{
    private bool OnlyNew { get; init; }

    private bool OnlyExisting { get; init; }

    private bool OnlyGreater { get; init; }

    private bool OnlyLess { get; init; }

    public static ZAddOptions Parse(Arguments arguments)
    {
        var options = new ZAddOptions(2);
        while (options.FirstScore < arguments.Count && options.Take(arguments) is { } next)
            options = next with { FirstScore = next.FirstScore + 1 };

        int rest = arguments.Count - options.FirstScore;
        if (rest == 0 || rest % 2 != 0)
            throw CommandException.Syntax();
        if (options.OnlyNew && options.OnlyExisting)
            throw new CommandException("ERR XX and NX options at the same time are not compatible");
        if ((options.OnlyGreater && options.OnlyLess) || (options.OnlyNew && (options.OnlyGreater || options.OnlyLess)))
            throw new CommandException("ERR GT, LT, and/or NX options at the same time are not compatible");
        return options;
    }

    public bool Allows(double? old, double score) => old is null
        ? !OnlyExisting
        : !OnlyNew && !(OnlyGreater && score <= old) && !(OnlyLess && score >= old);

    private ZAddOptions? Take(Arguments arguments)
    {
        if (arguments.Is(FirstScore, "NX"u8))
            return this with { OnlyNew = true };
        if (arguments.Is(FirstScore, "XX"u8))
            return this with { OnlyExisting = true };
        if (arguments.Is(FirstScore, "GT"u8))
            return this with { OnlyGreater = true };
        return arguments.Is(FirstScore, "LT"u8) ? this with { OnlyLess = true } : null;
    }
}
