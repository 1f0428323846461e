using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The user's request tables, read and checked.</summary>
internal sealed class RequestFiles
{
    /// <summary>
    /// The limit on the total characters of race files. A plan is at most 4 MiB, and JSON may need six bytes per
    /// character.
    /// </summary>
    private const int MaxRaceText = 512 << 10;

    /// <summary>The files that define concurrent requests, with the workloads that send them.</summary>
    private readonly List<(RaceFile File, List<string> Workloads)> _races = [];
    private readonly Lazy<TableReader> _twins = new(TableReader.ReadShipped);

    /// <exception cref="BadInputException">A file has no rows, or is too large for a plan.</exception>
    public RequestFiles(IReadOnlyList<(string Path, string Text)> files)
    {
        foreach (var (path, text) in files)
        {
            if (_twins.Value.Add(path, text) == 0)
                throw new BadInputException($"--requests {path} has no rows: add some, as in docs/request-tables.md.");
            Texts.Add(text);
            var file = new RaceFile(path, text);
            if (UserRaces.ListWorkloads(file) is [_, ..] workloads)
                _races.Add((file, workloads));
        }

        if (_races.Sum(one => one.File.Text.Length) > MaxRaceText)
            throw new BadInputException("the --requests files with races exceed 512 KiB: move their other rows out.");
        UserRaces.Check(_races.ConvertAll(one => one.File));
    }

    public bool AreFromCommandLine { get; init; }

    public List<string> Texts { get; } = [];

    /// <summary>The request tables for differential testing: the shipped ones plus the user's rows.</summary>
    public TableReader Twins => _twins.Value;

    /// <summary>Returns a <c>--requests</c> argument for each file whose races the plan sends.</summary>
    public IEnumerable<string> ListArguments(Plan plan) => ListSentBy(plan).Select(file => $"--requests={file.Name}");

    public bool AreSentBy(Plan plan) => ListSentBy(plan).Any();

    /// <summary>
    /// Embeds the race files that a plan sends, replacing any with the same name. Folders are stripped, because they
    /// differ between shards.
    /// </summary>
    public Plan AddTo(Plan plan)
    {
        var added = ListSentBy(plan).Select(file => file with { Name = Path.GetFileName(file.Name) }).ToList();
        var kept = plan.Settings.Races.RemoveAll(file => added.Exists(other => other.Name == file.Name));
        if (!kept.IsEmpty)
            UserRaces.Check([.. kept, .. added]);
        return added.Count == 0 ? plan : plan with { Settings = plan.Settings with { Races = [.. kept, .. added] } };
    }

    /// <summary>
    /// Throws if the plan uses none of the request files named on the command line. Warns of concurrent requests that
    /// it will not send.
    /// </summary>
    /// <exception cref="BadInputException">The plan uses none of the files on the command line.</exception>
    public void CheckUsedBy(Plan plan, TextWriter output)
    {
        if (AreFromCommandLine && !AreSentBy(plan))
        {
            throw new BadInputException(DescribeUnsent([plan]).FirstOrDefault()
                ?? "--requests has no race rows, and a run sends no others: add some, or run twins.");
        }

        WarnOfUnsent([plan], output);
    }

    /// <summary>Prints the tables' parse warnings and the races that none of the plans sends.</summary>
    public void WarnOfUnsent(IReadOnlyList<Plan> plans, TextWriter output)
    {
        foreach (var line in DescribeUnsent(plans).Concat(Texts.Count == 0 ? [] : Twins.Warnings))
            output.WriteLine(ErrorLine.Of($"Warning: {line}"));
    }

    private static bool Sends(Plan plan, string workload) =>
        plan.Settings.Dense && WorkloadCatalogue.Find(plan.Settings.Workload).Any(kind => kind.Name == workload);

    private IEnumerable<RaceFile> ListSentBy(Plan plan) =>
        _races.Where(one => one.Workloads.Exists(workload => Sends(plan, workload))).Select(one => one.File);

    private IEnumerable<string> DescribeUnsent(IReadOnlyList<Plan> plans) =>
        from races in _races
        let unsent = string.Join(',', races.Workloads.Where(workload => !plans.Any(plan => Sends(plan, workload))))
        where unsent.Length > 0
        select $"{races.File.Name} has races that this command does not send: run rollout --dense --workload {unsent}.";
}
