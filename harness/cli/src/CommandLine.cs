using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Commands;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli;

/// <summary>
/// The executable's entry point: parses the arguments, runs one command and maps the outcome to an exit code. Bad input
/// prints one line to standard error and exits with 254; an internal error exits with 255. <see cref="Signals"/>
/// handles Ctrl-C.
/// </summary>
internal static class CommandLine
{
    private const string Summary = "Black-box tests for elastickv and its encryption at rest.";

    public static Task<int> RunAsync(string[] args, TextWriter output, TextWriter error) => RunAsync(args, output, error, FaultCatalogue.All);

    /// <param name="isLinux">Overrides the operating system, for tests.</param>
    /// <param name="ownsProcess">Whether the command may change the limits and variables of this process.</param>
    internal static async Task<int> RunAsync(
        string[] args, TextWriter output, TextWriter error, ImmutableArray<Fault> faults, bool? isLinux = null,
        bool ownsProcess = false)
    {
        using var signals = new Signals();
        using var builds = new NamedBuilds(signals.Abort);
        args = ExpandAliases(args);
        using var journal = new CommandJournal([.. LeaveOutSecrets(args)]) { Abandon = signals.Abandon };
        using var trial = ActiveTrial.BeginCommand(journal);
        var parsed = CreateRoot(faults, signals).Parse(args);
        if (parsed.Errors.Count > 0 || ParseErrorText.FindStrayOption(parsed) is not null)
        {
            error.WriteLine(ParseErrorText.Of(parsed));
            return ExitCode.BadInput;
        }

        if (!(isLinux ?? OperatingSystem.IsLinux()) && LinuxOnly.CommandOf(parsed) is { } command)
        {
            error.WriteLine(
                $"{command} needs Linux: on this system, run it in the suite's Docker image (see docs/install.md).");
            return ExitCode.BadInput;
        }

        try
        {
            parsed = ProjectOptions.Apply(parsed, args);
            ReferenceDefault.RefuseInGoModule(parsed, ".");
            if (ProjectOptions.Announce(parsed) is { } project)
                output.WriteLine(project);
            OutdatedFiles.Warn(parsed, error);
            OpenPorts.AreAllowed = OpenPortsOption.Read(parsed);
            var configuration = Configure(output, error);
            var code = await (FormatsOption.Read(parsed)?.Apply(Invoke) ?? Invoke());
            return builds.Loss is { } loss ? throw new BadInputException(loss) : code;

            Task<int> Invoke() => ownsProcess && LinuxOnly.CommandOf(parsed) is { } name
                ? MachineSetup.RunAsync(name, EndAsync, error, signals.Stop)
                : EndAsync(signals.Stop);

            Task<int> EndAsync(CancellationToken stop) => CommandEnding.RunAsync(parsed, configuration, journal, stop);
        }
        catch (Exception exception) when (builds.Loss is not null || IsBadInput(exception))
        {
            error.WriteLine(ErrorLine.Of(builds.Loss ?? ProjectOptions.Locate(parsed, exception.Message)));
            return ExitCode.BadInput;
        }
        catch (OperationCanceledException) when (signals.Stop.IsCancellationRequested)
        {
            error.WriteLine("Cancelled.");
            return ExitCode.Unknown;
        }
        catch (DeadlineException exception)
        {
            VerdictLine.List("UNKNOWN", exception.Message).ForEach(error.WriteLine);
            return ExitCode.Unknown;
        }
        catch (EngineException exception) when (exception.Status is not null)
        {
            error.WriteLine(DescribeRejection(exception));
            return ExitCode.Failure;
        }
        catch (Exception exception) when (exception
            is EngineException or NodeFlagsException or ArchiveException or IOException or UnauthorizedAccessException)
        {
            error.WriteLine(ErrorLine.Of(exception.Message)
                + (exception is UnauthorizedAccessException ? $" {StoredRun.DeniedRemedy}" : ""));
            return ExitCode.Failure;
        }
        catch (Exception exception)
        {
            error.WriteLine($"{Executable.Name} itself failed: {exception}");
            return ExitCode.Failure;
        }
    }

    private static InvocationConfiguration Configure(TextWriter output, TextWriter error) => new()
    {
        Output = output,
        Error = error,
        EnableDefaultExceptionHandler = false,
        ProcessTerminationTimeout = null,
    };

    private static string DescribeRejection(EngineException exception) =>
        $"the Docker Engine rejected a request that the run depends on: {ErrorLine.Of(exception.Message)}. "
        + "Its disk may be full: check docker system df and the Engine's log.";

    /// <summary>Builds the command tree. Each command has its own file in <c>Commands</c>.</summary>
    internal static RootCommand CreateRoot(ImmutableArray<Fault> faults, Signals signals)
    {
        var root = new RootCommand(Summary)
        {
            InitCommand.Create(),
            RolloutCommand.Create(faults, signals),
            JudgeCommand.Create(faults),
            ApproveCommand.Create(),
            ScenarioCommand.Create(faults, signals),
            ScenariosCommand.Create(),
            CampaignCommand.Create(faults, signals),
            TwinsCommand.Create(),
            InstrumentCommand.Create(),
            MergeCommand.Create(faults),
            CoverageCommand.Create(signals),
            ShrinkCommand.Create(faults, signals),
            DefectsCommand.Create(),
            SensitivityCommand.Create(faults, signals),
            ReproCommand.Create(),
            ExplainCommand.Create(faults),
            KnownIssueCommand.Create(faults),
            FormatsCommand.Create(faults),
            ArchiveCommand.Create(faults),
            TrendsCommand.Create(),
            ServeCommand.Create(),
            AuditCommand.Create(),
            PopulateCommand.Create(),
            AffectedCommand.Create(),
            CheckCommand.Create(),
            CanaryCommand.Create(faults),
            FaultsCommand.Create(faults),
            WorkloadsCommand.Create(),
            BenchCommand.Create(),
            DocsCommand.Create(faults),
            DoctorCommand.Create(faults),
            CleanCommand.Create(),
            PruneCommand.Create(),
            CompactCommand.Create(),
            CompletionCommand.Create(),
        };
        FormatsOption.Install(root);
        OpenPortsOption.Install(root);
        ProjectOptions.Install(root);
        DetailedHelp.Install(root);
        return root;
    }

    /// <summary>The journal's command reaches reports. An archive's address may have a password.</summary>
    internal static IEnumerable<string> LeaveOutSecrets(string[] args)
    {
        for (var at = 0; at < args.Length; at++)
        {
            var parts = args[at].Split(['=', ':'], 2);
            if (parts[0] is not (MaskedVariables.Option or "--archive"))
                yield return args[at];
            else if ((parts.ElementAtOrDefault(1) ?? args.ElementAtOrDefault(++at)) is { } value
                && parts[0] == MaskedVariables.Option)
                yield return MaskedVariables.FormatArgument(value);
        }
    }

    private static string[] ExpandAliases(string[] args) => args switch
    {
        ["help", .. var words] => [.. words, "--help"],
        ["version"] => ["--version"],
        _ => args,
    };

    private static bool IsBadInput(Exception exception) => exception is
        BadInputException or ClusterException or PlanException or StoreException or MalformedInputException;
}
