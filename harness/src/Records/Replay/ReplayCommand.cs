using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Records.Replay;

/// <summary>Builds the commands that repeat a run on the node that it tested.</summary>
internal static class ReplayCommand
{
    /// <param name="plan">The path of a plan file.</param>
    /// <param name="subject">What the run tested; null if it did not record that.</param>
    public static string Rollout(string plan, RunSubject? subject) => ShellWords.Join(
    [
        OwnCommand.Name, "rollout", "--plan", plan,
        .. subject is null ? [] : Options(Trim(subject)),
        .. (subject?.Programs ?? []).SelectMany(path => (string[])["--allow-program", path]),
    ]);

    public static string Judge(string folder, RunSubject? subject) =>
        ShellWords.Join([OwnCommand.Name, "judge", folder, .. subject is null ? [] : KnownIssueOptions(Trim(subject))]);

    /// <summary>
    /// Returns the CLI options that select the tested build, client and known issues. Omits settings stored in the
    /// plan.
    /// </summary>
    public static IEnumerable<string> Options(RunSubject subject) =>
    [
        .. NodeOptions(subject),
        .. subject.Previous is { } previous ? (string[])["--upgrade-from", previous] : [],
        .. subject.Client is { } client ? (string[])["--client", client] : [],
        .. KnownIssueOptions(subject),
    ];

    /// <summary>Returns the options that <c>repro</c> needs in addition to the project file's.</summary>
    public static IEnumerable<string> ReproOptions(RunSubject subject)
    {
        var project = subject.OfProject ?? [];
        var lists = project.Where(word => word.StartsWith("--known-issues=", StringComparison.Ordinal));

        // Lists on the command line replace those of the project, and its fixed bugs too.
        var hasOwnLists = !lists.SequenceEqual(subject.Lists.Select(list => $"--known-issues={list}"));
        return Options(subject with { Previous = null, AcceptsKnown = false }).Chunk(2)
            .Where(pair => !project.Contains(string.Join('=', pair))
                || (hasOwnLists && pair[0] is "--known-issues" or "--drop-known"))
            .SelectMany(pair => pair);
    }

    /// <summary>
    /// Drops known-issue lists that are stored with the run, and reduces binary paths that do not exist locally to file
    /// names.
    /// </summary>
    private static RunSubject Trim(RunSubject subject)
    {
        return subject.CarriesLists
            ? subject with { KnownIssues = null, Node = Locate(subject.Node)!, Previous = Locate(subject.Previous) }
            : subject;

        static string? Locate(string? build) =>
            build is ['/', ..] && !File.Exists(build) ? $"./{Path.GetFileName(build)}" : build;
    }

    private static string[] NodeOptions(RunSubject subject) => subject switch
    {
        { IsNamed: false } => ["--driver", subject.Driver],
        { Driver: RunSubject.DockerDriver } => ["--image", subject.Node],
        _ => ["--node-binary", subject.Node],
    };

    internal static string[] KnownIssueOptions(RunSubject subject) => subject.KnownIssues is not { } first ? [] :
    [
        .. subject.MoreKnownIssues.Prepend(first).SelectMany(list => (string[])["--known-issues", list]),
        .. subject.DroppedKnownIssues.SelectMany(id => (string[])["--drop-known", id]),
        .. subject.AcceptsKnown ? (string[])["--accept-known"] : [],
    ];
}
