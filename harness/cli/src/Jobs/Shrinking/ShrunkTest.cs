using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>Writes shrunk requests as a file for <c>repro</c>. The reference node supplies the right replies.</summary>
internal static class ShrunkTest
{
    public const string FileName = "repro.txt";

    private const int Rounds = 50, RaceRounds = 400;

    /// <summary>
    /// Writes the reproduction file. Returns a line with the command to run it, or the reason that none was written.
    /// </summary>
    public static async Task<string> WriteAsync(
        ShrinkOrder order, string protocol, List<string> rows, CancellationToken stop)
    {
        var table = protocol == RequestTable.Redis ? TableReader.ReadShipped().Tables[0] : new RequestTable(protocol);
        var (settings, path) = (order.Plan.Settings with { Groups = null }, Path.Combine(order.Folder.Root, FileName));
        using var disks = TemporaryFolder.Create("shrink");
        await using var progress = Heartbeat.Start("finding the right replies", Console.Error);
        try
        {
            var writer = new ReproductionWriter(settings);
            var (own, plain) = (Draft(writer), Draft(new ReproductionWriter()));
            var reference = Subjects.Name(Driver.Process, binary: null, image: null, commit: null);
            await using var correct = new RequestHost(plain, reference, RandomPlans.Defaults, $"{disks.Path}/a");
            await using var tested = new RequestHost(own, order.Subject.Node, settings, $"{disks.Path}/b");
            var judged = await ExpectedReplies.AddAsync(
                own.Rows,
                (row, space) => correct.SendAsync(row, space, stop),
                (row, space) => tested.SendAsync(row, space, stop));
            if (judged is null)
                return "There is no file for repro, because no single reply is wrong by itself.";
            var rounds = own.Rows.Exists(row => row.Sides.Count > 1) ? RaceRounds : Rounds;
            await File.WriteAllTextAsync(path, writer.Format(table, Route.Direct, rounds, judged), stop);
            return $"As a test: elastickv-jepsen repro {ShellWords.Quote(path)}";
        }
        catch (Exception failure) when (failure is ClusterException or IOException or MalformedInputException)
        {
            return $"There is no file for repro: {failure.Message}";
        }

        RequestFile Draft(ReproductionWriter writer) =>
            RequestFile.Parse(writer.Format(table, Route.Direct, 1, [.. rows, "=> {}"]), FileName);
    }
}
