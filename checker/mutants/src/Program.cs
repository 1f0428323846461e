using System.Runtime.InteropServices;
using Elastickv.Jepsen.Mutants;
using Elastickv.Jepsen.Mutants.Workers;

// A test host ignores these signals and is stopped by its parent. Otherwise its exit would look like a killed mutant.
using var stop = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);

if (args is not [TestHost.Verb, var mutated, .. var tests])
    return CommandLine.Run(args, Console.Out, Console.Error, stop.Token);

var replies = Console.Out;
Console.SetOut(TextWriter.Null);
new TestHost(tests, mutated).Serve(Console.In, replies);
return 0;

void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}
