using Elastickv.Jepsen.Cli;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Nemesis;

const int NarrowestTerminal = 60, FilesPerAssembly = 2;
if (!Console.IsOutputRedirected && Console.WindowWidth is > 0 and var columns)
    TextLayout.TerminalWidth = Math.Max(columns, NarrowestTerminal);
Console.SetOut(new HangupTolerantWriter(Console.Out));
Console.SetError(new HangupTolerantWriter(Console.Error));
if (LoopbackBypass.IsNeeded)
    LoopbackBypass.Install();
try
{
    return await CommandLine.RunAsync(args, Console.Out, Console.Error, FaultCatalogue.All, ownsProcess: true);
}
catch (Exception) when (OperatingSystem.IsLinux() && ProcessLimits.CountFreeDescriptors() < FilesPerAssembly)
{
    // Not even the suite's own assemblies could be loaded.
    await Console.Error.WriteLineAsync(MachineResources.OpenFiles.Shortage);
    return ExitCode.BadInput;
}
