using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>Turns the steps of a plan into those of a scenario file, leaving out what <see cref="StepReader"/> fills in.</summary>
internal static class StepWriter
{
    public static IEnumerable<JsonObject> Write(ImmutableArray<Step> steps)
    {
        // A file needs a step, and a shrunk plan may have none left.
        if (steps.IsEmpty)
            yield return ToJson(new ScenarioStep { Wait = new Trigger() });
        for (var index = 0; index < steps.Length; index++)
        {
            var step = Convert(steps[index], Shorten(steps[index].When, index > 0 ? steps[index - 1].Id : null));
            if (steps[index] is FaultBeginStep begin && index + 1 < steps.Length && IsPlainEnd(steps[index + 1], begin.Id))
                step = step with { Seconds = steps[++index].When.Delay };
            yield return ToJson(step);
        }
    }

    private static ScenarioStep Convert(Step step, Trigger? when) => step switch
    {
        FaultBeginStep begin => new()
        {
            Fault = begin.Fault.Name,
            Targets = begin.Fault.Targets,
            With = Parameters(begin),
            MayCostQuorum = begin.MayCostQuorum,
            Id = step.Id,
            When = when,
        },
        FaultEndStep end => new() { Heal = end.Fault, Id = step.Id == PlanBuilder.HealId(end.Fault) ? null : step.Id, When = when },
        CaptureStep capture => new() { Capture = capture.Fault, Label = capture.Label, Id = step.Id, When = when },
        RolloutStep rollout => new() { Rollout = rollout.Action, Key = rollout.Key, Id = step.Id == rollout.Action ? null : step.Id, When = when },
        CallStep call => Describe(call, when) with { Call = call.Call, With = call.With, Until = call.Until },
        ProgramStep program =>
            Describe(program, when) with { Program = program.Program, Args = program.Args, Sealed = program.Sealed },
        _ => new() { Wait = when ?? new Trigger(), Quiet = step is WaitStep { Quiet: true }, Id = step.Id },
    };

    private static ScenarioStep Describe(ActionStep step, Trigger? when) =>
        new() { Target = step.Target, Timeout = step.Timeout, MayFail = step.MayFail, Id = step.Id, When = when };

    private static JsonObject? Parameters(FaultBeginStep step)
    {
        var parameters = JsonSerializer.SerializeToNode(step.Fault, step.Fault.GetType(), ScenarioNames.Json)!.AsObject();
        parameters.Remove("targets");
        return parameters.Count > 0 ? parameters : null;
    }

    /// <summary>
    /// Converts a trigger to its shortest file form; null if the step simply follows the previous one.
    /// </summary>
    private static Trigger? Shorten(Trigger when, string? previous)
    {
        if (previous is null)
            return when;
        if (!ScenarioStep.IsAnchored(when))
            return when with { At = TimeSpan.Zero };
        if (when is not { At: null, During: null, After: [var only] } || only != previous)
            return when;
        var rest = when with { After = [] };
        return rest == new Trigger() ? null : rest;
    }

    private static bool IsPlainEnd(Step step, string fault) =>
        step is FaultEndStep end && end.Fault == fault && end.Id == PlanBuilder.HealId(fault)
        && Shorten(end.When with { Delay = TimeSpan.Zero }, fault) is null;

    private static JsonObject ToJson(ScenarioStep step)
    {
        var json = JsonSerializer.SerializeToNode(step, ScenarioNames.Json)!.AsObject();
        if ((json["when"] ?? json["wait"]) is JsonObject trigger && trigger["after"] is JsonArray { Count: 0 })
            trigger.Remove("after");
        return json;
    }
}
