using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Finds a known issue by id, and suggests similar ids if there is none.</summary>
internal static class IssueLookup
{
    private const int MaxHints = 3;

    public static KnownIssue? Find(string id, List<KnownIssue> issues) => issues.Find(issue => issue.Id == id)
        ?? issues.Find(issue => issue.Id.Equals(id, StringComparison.OrdinalIgnoreCase));

    public static BadInputException Refuse(string id, List<KnownIssue> issues)
    {
        var typed = Normalize(id);
        var nearest = issues.Select(issue => issue.Id)
            .OrderBy(other => NameHint.CountEdits(typed, Normalize(other)))
            .ThenByDescending(other => typed.AsSpan().CommonPrefixLength(Normalize(other)))
            .Take(MaxHints);
        return new BadInputException($"{id} is not a known issue: " + (issues.Count == 0
            ? "name its list with --known-issues."
            : $"the nearest are {string.Join(", ", nearest)}; {Executable.Name} repro --list has them all."));
    }

    private static string Normalize(string id) =>
        string.Concat(id.ToUpperInvariant().Split('-').Select(part => part.TrimStart('0')));
}
