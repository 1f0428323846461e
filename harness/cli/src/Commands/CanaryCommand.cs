using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>canary VALUE --plan FILE</c>: decodes the operation, key and phase that wrote a value.</summary>
internal static class CanaryCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var value = new Argument<string>("value") { Description = "The canary value, which starts with CNRY." };
        var plan = new Option<string>("--plan") { Description = "The plan.json of the run that wrote it.", Required = true };
        var command = new Command(
            "canary",
            "Decode a canary value: print the operation, key and rollout phase that wrote it.") { value, plan };
        command.SetAction(parsed => Explain(parsed.GetRequiredValue(value), PlanFile.Read(parsed.GetRequiredValue(plan), faults), parsed.InvocationConfiguration.Output));
        return command;
    }

    private static int Explain(string value, Plan plan, TextWriter output)
    {
        using var codec = new CanaryCodec(plan.Seed);
        if (codec.Decode(value) is not { } content)
            throw new BadInputException(
                $"{value} is not a canary of this plan: pass all {codec.Encode(default).Length} characters and the "
                + "plan of the run that wrote it.");
        var phase = content.Phase < RolloutPhase.InOrder.Length ? RolloutPhase.InOrder[content.Phase] : "unknown";
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"operation {content.Operation}, key {(content.Letter == 0 ? 'r' : content.Letter)}{content.Key}, phase {phase}, process {content.Process}"));
        return ExitCode.Valid;
    }
}
