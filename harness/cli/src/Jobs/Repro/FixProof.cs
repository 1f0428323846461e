using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>
/// Proves a fix: only the old build shows the bug, and the new build passes a pull request against the old one.
/// </summary>
internal sealed class FixProof(ReproSession session, IReproducer build, IReproducer old, CancellationToken stop)
{
    /// <summary>Runs the pull request, with the given bugs marked as fixed.</summary>
    public required Func<List<KnownIssue>, Task<Verdict>> RunPullRequest { get; init; }

    /// <summary>
    /// The command-line arguments that select the project file. Empty if the user did not name the file; null without a
    /// project.
    /// </summary>
    public string[]? Project { get; init; }

    public async Task<Verdict> RunAsync(KnownIssue issue)
    {
        session.Introduce(issue);
        var after = await build.ProvokeAsync(issue, stop);
        if (after.Verdict != Verdict.Valid)
            return session.Conclude(issue, after);
        var before = await old.ProvokeAsync(issue, stop);
        session.Print([.. ReproSession.Indent(before), $"Old build: {before.Reason}.", $"New build: {after.Reason}."]);
        if (!before.ShowsBug)
        {
            session.End("UNKNOWN", $"the old build did not show {issue.Id} either. Check --against, or raise --repeat");
            return Verdict.Unknown;
        }

        List<KnownIssue> gone = [issue];
        foreach (var sibling in session.Known.Issues.Where(one => one.Root is not null && one.Root == issue.Root))
        {
            if (sibling.Id != issue.Id
                && await session.TryAmongOthersAsync(sibling, "Same root: ", old) is { Verdict: Verdict.Valid })
                gone.Add(sibling);
        }

        stop.ThrowIfCancellationRequested();
        var ids = string.Join(',', gone.Select(one => one.Id));
        session.Print("", $"A pull request against the old build follows, with {ids} marked as fixed.");
        var verdict = await RunPullRequest(gone);
        session.Print("");
        if (verdict == Verdict.Valid && session.Known.Issues.Any(open => gone.Exists(one => one.Id == open.Id)))
            session.Print(AdviseRecording(ids));
        session.End(verdict == Verdict.Valid ? "FIXED" : "NOT PROVEN", verdict switch
        {
            Verdict.Valid => $"{issue.Id} is gone, and the new build passes a pull request against the old one",
            Verdict.Invalid => $"the reproduction of {issue.Id} passes, but the pull request above fails",
            _ => $"the reproduction of {issue.Id} passes, but the pull request above has no result",
        });
        return verdict;
    }

    private string AdviseRecording(string ids)
    {
        var record = ShellWords.Join([Executable.Name, "known-issue", "--fixed", ids, .. Project ?? []]);
        return Project is null
            ? $"Next: run init and then {record}, or add --drop-known {ShellWords.Quote(ids)} to your jobs."
            : $"Next, record it: {record}";
    }
}
