using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Records.Replay;

/// <summary>
/// Builds the commands that repeat a run on the node that it tested. They name the project file in place of the options
/// that it has supplied.
/// </summary>
internal static class ReplayCommand
{
    private const string Project = "--project", Lists = "--known-issues", Drop = "--drop-known";
    private const string Accept = "--accept-known";

    /// <param name="plan">The path of a plan file.</param>
    /// <param name="subject">What the run tested; null if it did not record that.</param>
    public static string Rollout(string plan, RunSubject? subject) => ShellWords.Join(
    [
        OwnCommand.Name, "rollout", "--plan", plan,
        .. subject is null ? []
            : subject is { CarriesLists: true } or { KnownIssues: null } ? BuildOptions(Trim(subject))
            : Options(subject),
        .. (subject?.Programs ?? []).SelectMany(path => (string[])["--allow-program", path]),
    ]);

    public static string Judge(string folder, RunSubject? subject) =>
        ShellWords.Join([OwnCommand.Name, "judge", folder, .. subject is null ? [] : KnownIssueOptions(Trim(subject))]);

    /// <summary>
    /// Returns the CLI options that select the tested build, client and known issues. Omits settings stored in the
    /// plan.
    /// </summary>
    public static IEnumerable<string> Options(RunSubject subject) =>
        [.. BuildOptions(subject), .. ListOptions(subject), .. AcceptOption(subject)];

    /// <summary>Returns the options that select the project file, the tested build and the client.</summary>
    public static IEnumerable<string> BuildOptions(RunSubject subject) =>
    [
        .. ListSupplied(subject, Project).SelectMany(path => (string[])[Project, path]),
        .. NodeOptions(subject) is var node && ListSupplied(subject, node[0]).Contains(node[1]) ? [] : node,
        .. subject.Previous is { } previous ? (string[])["--upgrade-from", previous] : [],
        .. subject.Client is { } client ? (string[])["--client", client] : [],
    ];

    /// <summary>Returns the options that <c>repro</c> needs.</summary>
    public static IEnumerable<string> ReproOptions(RunSubject subject) =>
        [.. BuildOptions(subject with { Previous = null }), .. ListOptions(subject)];

    private static List<string> ListSupplied(RunSubject subject, string option) =>
    [
        .. from word in subject.OfProject ?? []
           where word.StartsWith($"{option}=", StringComparison.Ordinal)
           select word[(option.Length + 1)..],
    ];

    /// <summary>Lists on the command line replace those of the project, and its fixed bugs too.</summary>
    private static string[] ListOptions(RunSubject subject)
    {
        var supplied = ListSupplied(subject, Lists);
        if (subject.Lists.IsEmpty)
            return supplied is [] && HasProject(subject) ? [Lists, "none"] : [];
        var dropped = ListSupplied(subject, Drop).SelectMany(ids => ids.Split(',', StringSplitOptions.TrimEntries));
        return supplied.SequenceEqual(subject.Lists)
            ? DropOption(subject.DroppedKnownIssues.Except(dropped, StringComparer.Ordinal))
            : KnownIssueOptions(subject with { AcceptsKnown = false });
    }

    private static string[] AcceptOption(RunSubject subject) =>
        subject.Lists.IsEmpty || ListSupplied(subject, Accept).Contains(subject.AcceptsKnown ? "true" : "false") ? []
        : subject.AcceptsKnown ? [Accept]
        : HasProject(subject) ? [$"{Accept}=false"]
        : [];

    private static bool HasProject(RunSubject subject) => ListSupplied(subject, Project) is [not "none"];

    private static string[] DropOption(IEnumerable<string> ids) => ids.Any() ? [Drop, string.Join(',', ids)] : [];

    /// <summary>
    /// Drops known-issue lists that are stored with the run, and a project file that this machine lacks. Reduces binary
    /// paths that do not exist locally to file names.
    /// </summary>
    private static RunSubject Trim(RunSubject subject)
    {
        if (!ListSupplied(subject, Project).TrueForAll(path => path is "none" || File.Exists(path)))
            subject = subject with { OfProject = null };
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
        .. subject.MoreKnownIssues.Prepend(first).SelectMany(list => (string[])[Lists, list]),
        .. DropOption(subject.DroppedKnownIssues),
        .. subject.AcceptsKnown ? (string[])[Accept] : [],
    ];
}
