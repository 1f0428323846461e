using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>Writes shrunk requests as a file for <c>repro</c>. The reference node supplies the right replies.</summary>
internal static class ShrunkTest
{
    private const int Rounds = 50, RareRounds = 400, PausedRounds = 5;

    /// <summary>Writes the file into the run's folder. Returns its path, or else why there is none.</summary>
    public static async Task<(string? Path, string? Obstacle)> WriteAsync(
        ShrinkOrder order, ShrunkRequests found, CancellationToken stop)
    {
        var table = found.Protocol == RequestTable.Redis
            ? TableReader.ReadShipped().Tables[0]
            : new RequestTable(found.Protocol);
        var (settings, path) = (order.Plan.Settings, CauseRequests.Locate(order.Folder.Root, order.Cause));
        using var disks = TemporaryFolder.Create("shrink");
        try
        {
            var writer = new ReproductionWriter(settings) { Groups = settings.Groups };
            var (own, plain) = (Draft(writer), Draft(new ReproductionWriter()));
            var reference = Subjects.Name(Driver.Process, binary: null, image: null, commit: null);
            await using var correct = new RequestHost(plain, reference, RandomPlans.Defaults, $"{disks.Path}/a");
            await using var tested = new RequestHost(own, order.Subject.Node, settings, $"{disks.Path}/b");
            var judged = await ExpectedReplies.AddAsync(
                own.Rows,
                (row, space) => correct.SendAsync(row, space, stop),
                (row, space) => tested.SendAsync(row, space, stop));
            if (judged is null)
                return (null, "no single reply is wrong by itself.");
            var rounds = found.IsRare ? RareRounds
                : own.Rows.Exists(row => row.Sides[0][0].IsSleep) ? PausedRounds
                : Rounds;
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            var text = writer.Format(table, Route.Direct, rounds, judged);
            await File.WriteAllTextAsync(path, text, CancellationToken.None);
            return (path, null);
        }
        catch (Exception failure) when (failure is ClusterException or IOException or MalformedInputException)
        {
            return (null, failure.Message);
        }

        RequestFile Draft(ReproductionWriter writer) =>
            RequestFile.Parse(writer.Format(table, Route.Direct, 1, [.. found.Rows, "=> {}"]), path);
    }
}
