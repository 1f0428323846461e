using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Reads a list of names: <c>all</c> stands for every one, a dash before a name leaves it out.</summary>
internal static class NameChoice
{
    public const string All = "all";
    private const char Without = '-';

    /// <param name="what">The kind of name, for the error message.</param>
    /// <exception cref="BadInputException">A name is unknown.</exception>
    public static ImmutableArray<string> Read(string what, ImmutableArray<string> asked, ImmutableArray<string> known)
    {
        if (asked.FirstOrDefault(name => name != All && !known.Contains(name.TrimStart(Without))) is { } unknown)
            throw new BadInputException($"the {what} {unknown.TrimStart(Without)} is unknown: "
                + (NameHint.Suggest(unknown.TrimStart(Without), known) ?? $"use {All}, or any of {string.Join(", ", known)}."));
        var wanted = asked.All(name => name[0] == Without) || asked.Contains(All) ? known : [.. asked.Where(name => name[0] != Without)];
        return [.. wanted.Where(name => !asked.Contains($"{Without}{name}")).Distinct(StringComparer.Ordinal)];
    }
}
