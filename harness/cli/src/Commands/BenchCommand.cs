using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Bench;

namespace Elastickv.Jepsen.Cli.Commands;

internal static class BenchCommand
{
    private const int MaxClients = 1_000;
    private const int MaxValueBytes = 1 << 20;
    private const int MaxSeconds = 600;
    private const int MaxMegabytes = 1 << 16;
    private const int MaxRows = 400_000;
    private const int MaxRounds = 100;
    private const int MaxTransactions = 10_000_000;

    public static Command Create() =>
        new(
            "bench",
            "Run a benchmark. Results are given as ratios to a reference measured in the same run.")
            { CreateNode(), CreateCheckers(), ScanCommand(), CreateJudge(), CreateSecondCheck(), CreateAudit() };

    private static Command CreateNode()
    {
        var clients = new Option<int>("--clients")
        {
            Description = "Number of clients, each with one connection.",
            DefaultValueFactory = _ => 50,
        };
        var valueBytes = new Option<int>("--value-bytes")
        {
            Description = "Size of each value in bytes.",
            DefaultValueFactory = _ => 1024,
        };
        var seconds = new Option<int>("--seconds")
        {
            Description = "Duration of each of the eight loads, in seconds.",
            DefaultValueFactory = _ => 12,
        };
        var binary = new Option<string>("--node-binary")
        {
            Description = "The node executable to measure.",
            DefaultValueFactory = _ => NodeBinary.Default,
        };
        var command = new Command(
            "node",
            "Measure SET and GET throughput on a three-node cluster, unencrypted and after the rollout, with a raw "
            + "client and with StackExchange.Redis. Also measure envelope encryption and decryption.")
            { clients, valueBytes, seconds, binary };
        var verdict = new NodeVerdictOptions(binary, clients, seconds);
        verdict.All.ToList().ForEach(command.Add);
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var options = new NodeBenchOptions
            {
                NodeBinary = parsed.GetRequiredValue(binary),
                Clients = InRange(parsed.GetRequiredValue(clients), MaxClients, clients.Name),
                ValueBytes = InRange(parsed.GetRequiredValue(valueBytes), MaxValueBytes, valueBytes.Name),
                Lasts = TimeSpan.FromSeconds(InRange(parsed.GetRequiredValue(seconds), MaxSeconds, seconds.Name)),
            };
            if (verdict.IsRequested(parsed))
                return await verdict.RunAsync(parsed, options, cancellationToken);
            await new NodeBench(options, parsed.InvocationConfiguration.Output).RunAsync(cancellationToken);
            return ExitCode.Valid;
        });
        return command;
    }

    private static Command ScanCommand()
    {
        var megabytes = new Option<int>("--megabytes")
        {
            Description = "Size of the file to scan; it must fit in the page cache.",
            DefaultValueFactory = _ => 1024,
        };
        var rounds = new Option<int>("--rounds")
        {
            Description = "Number of rounds; the best one is reported.",
            DefaultValueFactory = _ => 5,
        };
        var folder = new Option<string>("--folder")
        {
            Description = "Directory for the test files.",
            DefaultValueFactory = _ => Path.GetTempPath(),
        };
        var command = new Command(
            "scan",
            "Measure how fast disks are scanned for cleartext values, compared with grep and cat.")
            { megabytes, rounds, folder };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var options = new ScanBenchOptions
            {
                Folder = parsed.GetRequiredValue(folder),
                Megabytes = InRange(parsed.GetRequiredValue(megabytes), MaxMegabytes, megabytes.Name),
                Rounds = InRange(parsed.GetRequiredValue(rounds), MaxRounds, rounds.Name),
            };
            await new ScanBench(options, parsed.InvocationConfiguration.Output).RunAsync(cancellationToken);
            return ExitCode.Valid;
        });
        return command;
    }

    private static Command CreateCheckers()
    {
        var transactions = new Option<int>("--transactions")
        {
            Description = "Number of transactions in the generated history.",
            DefaultValueFactory = _ => 1_000_000,
        };
        var command = new Command(
            "checkers",
            "Measure the checkers' time and memory on generated histories, and their speedup over general search.")
            { transactions };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var length = InRange(parsed.GetRequiredValue(transactions), MaxTransactions, transactions.Name);
            await new CheckersBench(parsed.InvocationConfiguration.Output).RunAsync(length, cancellationToken);
            return ExitCode.Valid;
        });
        return command;
    }

    private static Command CreateJudge()
    {
        var seconds = new Option<int>("--time-limit")
        {
            Description = "Duration of the smaller run's fault phase, in seconds.",
            DefaultValueFactory = _ => (int)RandomPlans.Defaults.TimeLimit.TotalSeconds,
        };
        var command = new Command(
            "judge",
            "Measure the time and memory of checking a default run, and a run with about ten times its operations.")
        { seconds };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var limit = TimeSpan.FromSeconds(InRange(parsed.GetRequiredValue(seconds), MaxSeconds, seconds.Name));
            await new JudgeBench(NodeBinary.Default, parsed.InvocationConfiguration.Output).RunAsync(limit, cancellationToken);
            return ExitCode.Valid;
        });
        return command;
    }

    private static Command CreateAudit()
    {
        var rows = new Option<int>("--rows")
        {
            Description = "Number of rows in the smaller backup.",
            DefaultValueFactory = _ => 200_000,
        };
        var baseline = new Option<string>("--baseline")
        {
            Description = "The elastickv-jepsen program of another version, to compare with.",
            HelpName = "FILE",
        };
        var command = new Command("audit", "Measure the audit of a backup, and of one ten times its size.")
        {
            rows, baseline,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var count = InRange(parsed.GetRequiredValue(rows), MaxRows, rows.Name);
            var other = parsed.GetValue(baseline) is { Length: > 0 } path ? Path.GetFullPath(path) : null;
            if (other is not null && !IsProgram(other))
                throw new BadInputException($"--baseline {other} is not a program: pass an elastickv-jepsen file.");
            await new AuditBench(parsed.InvocationConfiguration.Output, other).RunAsync(count, cancellationToken);
            return ExitCode.Valid;
        });
        return command;

        static bool IsProgram(string path) => File.Exists(path)
            && (OperatingSystem.IsWindows() || File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute));
    }

    private static Command CreateSecondCheck()
    {
        var folder = new Argument<string>("run") { Description = "Folder of a stored run that shows known issues." };
        var command = new Command(
            "second-check",
            "Measure what the shipped known issues add to the time of checking a run. The run is checked again.")
        { folder };
        command.SetAction((parsed, cancellationToken) =>
        {
            SecondCheckBench.Run(parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output, cancellationToken);
            return Task.FromResult(ExitCode.Valid);
        });
        return command;
    }

    private static int InRange(int value, int most, string name) =>
        value >= 1 && value <= most ? value : throw new BadInputException($"{name} is {value}; it must be from 1 to {most}.");
}
