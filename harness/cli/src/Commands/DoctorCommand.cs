using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>
/// <c>doctor</c>: checks this machine's prerequisites. Exits with 0 if at least one driver is usable, otherwise 254.
/// </summary>
internal static class DoctorCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var store = new Option<string>("--store")
        {
            Description = "The folder that stores the runs.",
            DefaultValueFactory = _ => StoreLocation.Default,
        };
        var binary = new Option<string?>("--node-binary")
        {
            Description = "The node binary to look for. [default: the reference node]",
        };
        var image = new Option<string?>("--image")
        {
            Description = "The node image to look for. [default: that of the reference node]",
        };
        const string Summary =
            "Check whether this machine can run a cluster: node, memory, disk, ports, Docker Engine, images and kernel.";
        var command = new Command("doctor", Summary) { store, binary, image };
        command.SetAction((parsed, stop) => ExamineAsync(
            parsed.GetValue(binary), parsed.GetValue(image), parsed.GetRequiredValue(store), faults,
            parsed.InvocationConfiguration.Output,
            stop));
        return command;
    }

    private static async Task<int> ExamineAsync(
        string? binary, string? image, string store, ImmutableArray<Fault> faults, TextWriter output,
        CancellationToken stop)
    {
        Examination[] machine =
        [
            .. new MachineExamination(binary ?? NodeBinary.Default, store).Examine(),
            .. await FaultExamination.ExamineProcessesAsync(faults),
        ];
        var engine = await new EngineExamination(TimeProvider.System, NodeBinary.Digest(), faults) { Image = image }
            .ExamineAsync(stop);
        var asProcesses = Report("Processes", machine, output);
        var asContainers = Report("Containers", engine, output);
        output.WriteLine($"--driver process: {Answer(asProcesses)}; --driver docker: {Answer(asContainers)}");
        return (asProcesses && image is null) || (asContainers && binary is null) ? ExitCode.Valid : ExitCode.BadInput;
    }

    /// <summary>Prints preflight results and returns whether all requirements are met.</summary>
    private static bool Report(string title, IReadOnlyList<Examination> examinations, TextWriter output)
    {
        output.WriteLine(title);
        foreach (var examination in examinations)
        {
            output.WriteLine($"  {Mark(examination.Grade),-8} {examination.Subject,-20} {examination.Finding}");
            if (examination.Remedy is { } remedy)
                output.WriteLine($"  {"",-8} {"",-20} → {remedy}");
        }

        return examinations.All(examination => examination.Grade != Grade.Missing);
    }

    private static string Answer(bool possible) => possible ? "yes" : "no";

    private static string Mark(Grade grade) => grade switch
    {
        Grade.Good => "ok",
        Grade.Limited => "limited",
        _ => "missing",
    };
}
