using Elastickv.Jepsen.Cli;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Nemesis;

if (OperatingSystem.IsLinux())
    InheritedSignals.Reset();

const int NarrowestTerminal = 60;
if (!Console.IsOutputRedirected && Console.WindowWidth is > 0 and var columns)
    TextLayout.TerminalWidth = Math.Max(columns, NarrowestTerminal);
Console.SetOut(new HangupTolerantWriter(Console.Out));
Console.SetError(new HangupTolerantWriter(Console.Error));

// The assemblies that parse the command line keep this many files open.
const int FilesToStart = 64;
if (OperatingSystem.IsLinux() && ProcessLimits.Read(ProcessLimits.OpenFiles) <= FilesToStart)
{
    Console.Error.WriteLine(MachineResources.OpenFiles.Shortage);
    return ExitCode.BadInput;
}

if (LoopbackBypass.IsNeeded)
    LoopbackBypass.Install();
return await CommandLine.RunAsync(args, Console.Out, Console.Error, FaultCatalogue.All, ownsProcess: true);
