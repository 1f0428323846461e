using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Records.Replay;

/// <summary>The tested builds, suite version and date of a run or campaign. Its text is unescaped.</summary>
/// <param name="Subjects">One for each driver; empty if an old result does not say.</param>
internal sealed record Provenance(ImmutableArray<RunSubject> Subjects, DateTimeOffset? Started)
{
    /// <summary>The value of <c>--known-issues</c> for the list that comes with the suite.</summary>
    public const string ShippedList = "elastickv";

    private const string Missing = "not recorded";

    public static Provenance Unrecorded { get; } = new([], null);

    public bool IsReference => Subjects.Any(subject => !subject.IsNamed);

    /// <summary>A short description of the build, shown beside the verdict.</summary>
    public string Build => Join(Name) ?? "an unrecorded build";

    /// <summary>A warning that the wrong build was probably tested; null if nothing suggests that.</summary>
    public string? Warning => Subjects.Select(Warn).FirstOrDefault(warning => warning is not null);

    /// <summary>
    /// A suffix for the verdict line that flags the reference node or a build other than the recorded one; otherwise
    /// empty.
    /// </summary>
    public string Mark => (IsReference, Subjects.Any(subject => subject.RecordedOn is not null)) switch
    {
        (true, true) => " [reference node, not the recorded build]",
        (true, false) => " [reference node]",
        (false, true) => " [not the recorded build]",
        _ => "",
    };

    public IEnumerable<(string Label, string Value)> Facts
    {
        get
        {
            (string Label, string? Value)[] facts =
            [
                ("Binary", Join(subject => subject.Driver == RunSubject.DockerDriver ? null : subject.Node)),
                ("Image", Join(subject => subject.Driver == RunSubject.DockerDriver ? subject.Node : null)),
                ("Digest", Join(subject => subject.Digest) ?? Missing),
                ("Commit", Join(subject => DescribeCommit(subject, int.MaxValue)) ?? Missing),
                ("Upgraded from", Join(subject => subject.Previous)),
                ("Plan recorded on", Join(subject => subject.RecordedOn is { } recorded ? Name(recorded) : null)),
                ("Planted defects", Join(subject => subject.Defect)),
                ("Known issues", Join(DescribeLists) ?? Missing),
                ("Suite", Join(subject => subject.Suite) ?? Missing),
                ("Date", Started?.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture)),
            ];
            return facts.Where(fact => fact.Value is not null).Select(fact => (fact.Label, fact.Value!));
        }
    }

    public static string Name(RunSubject subject)
    {
        if (!subject.IsNamed)
            return "the reference node (not elastickv)";
        var name = subject.Driver == RunSubject.DockerDriver ? subject.Node : Path.GetFileName(subject.Node);
        string?[] details =
        [
            DescribeCommit(subject, 8) is { } commit ? $"commit {commit}" : null,
            subject.Digest is { } digest ? Head(digest, "sha256:".Length + 12) : null,
        ];
        var text = string.Join(", ", details.OfType<string>());
        return $"{(name.Length > 0 ? name : "a build")}{(text.Length > 0 ? $" ({text})" : "")}";
    }

    private static string? Warn(RunSubject subject) => subject switch
    {
        { IsNamed: false, RecordedOn: { IsNamed: true } recorded } =>
            $"the plan was recorded on {Name(recorded)}. To replay it there, add "
            + ShellWords.Join(ReplayCommand.Options(recorded with { OfProject = null })),
        { IsNamed: false } when subject.Lists.Contains(ShippedList) =>
            "elastickv's known issues were applied to the reference node. Did you forget --node-binary or --image?",
        _ => null,
    };

    private static string? DescribeCommit(RunSubject subject, int digits) => subject.Commit is { } commit
        ? (commit.All(char.IsAsciiHexDigit) ? Head(commit, digits) : commit)
            + (subject.IsModified ? " with local changes" : "")
        : null;

    private static string? DescribeLists(RunSubject subject)
    {
        if (subject.Lists.IsEmpty)
            return subject is { Suite: not null, Node.Length: > 0 } ? "none" : null;
        var lists = string.Join(", ", subject.Lists.Select(list => list == ShippedList ? "the shipped list" : list));
        var dropped = string.Join(", ", subject.DroppedKnownIssues);
        return $"{lists}{(dropped.Length > 0 ? $", without {dropped}" : "")}"
            + (subject.AcceptsKnown ? " (accepted)" : " (not accepted)");
    }

    private static string Head(string text, int length) => text[..Math.Min(length, text.Length)];

    private string? Join(Func<RunSubject, string?> describe)
    {
        var values = Subjects.Select(describe).Where(text => text is { Length: > 0 }).Distinct(StringComparer.Ordinal);
        return string.Join("; ", values) is { Length: > 0 } joined ? joined : null;
    }
}
