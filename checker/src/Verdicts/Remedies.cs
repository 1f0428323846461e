namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The advice texts shown for inconclusive findings.</summary>
internal static class Remedies
{
    public const string FreeSpace = "Free some disk space, for example with the prune command, and replay the run.";
    public const string LetFinish = "Replay the run and let it finish.";
    public const string LowerLoad = "Replay the run on a less busy machine, or with a lower --rate.";
    public const string SoakLonger = "Run the soak with a longer --time-limit.";
    public const string ReportBug = "This is a bug in the suite. Report it, with the run's folder.";
    public const string RestoreFiles = "Restore the run's missing files and judge it again, or replay it.";
    public const string RunSmaller = "The run is too large to check. Use a lower --rate or --time-limit.";

    public const string CheckFormat =
        "If this build changed a format, \"elastickv-jepsen formats RUN\" prints the lines that describe it "
        + "(docs/new-formats.md).";

    public const string UseOtherBuild =
        "If the build has this feature under another name, declare it (docs/features.md). Otherwise choose a scenario "
        + "or faults that do not need it.";

    public const string RunDoctor = "Run the doctor command to see what this machine lacks.";
    public const string DropKnown = "The fault was left out because of a known issue. To inject it, give its id to --drop-known.";

    public const string ReadNodeLog =
        "Read the node's log in the report to see why it was down or behind. If it was only slow, replay the run.";

    public const string ReadStepAttempts =
        "Read the step's attempts under Events in the report. If time ran out, use a longer --time-limit.";

    public const string ReadClientErrors =
        "Read the clients' errors under Operations in the report. If faults caused them, use fewer --faults.";

    public const string ReadRequests =
        "Read \"Failed and slow requests\" in summary.txt, and replay the run to see whether they recur.";

    public const string TryAgain = "This depends on timing. Replay the run, or try another seed.";

    public const string SupplyData =
        "The disks lack data that the check must find. Fix any known issue that explains this, or run for longer.";
}
