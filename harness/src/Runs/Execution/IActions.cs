using System.Collections.Immutable;
using System.Net;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Carries out the admin calls and programs of one run.</summary>
internal interface IActions
{
    /// <summary>Sends a call once. With <see cref="CallStep.Until"/>, the caller may send it again.</summary>
    Task<(ActionEnded Result, bool IsFinal)> CallAsync(CallStep step, IPEndPoint port, CancellationToken stop);

    /// <summary>Runs a program, and kills its remaining processes on completion or cancellation.</summary>
    /// <param name="addresses">The environment variables with the nodes' addresses.</param>
    /// <param name="values">Fresh values for it to write.</param>
    Task<ActionEnded> RunAsync(
        ProgramStep step, ImmutableDictionary<string, string> addresses, ImmutableArray<string> values,
        CancellationToken stop);
}
