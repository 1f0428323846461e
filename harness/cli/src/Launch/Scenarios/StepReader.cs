using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>Turns the steps of a scenario file into those of a plan.</summary>
internal sealed class StepReader
{
    private readonly PlanBuilder _plan = new();
    private readonly int _nodes;

    private StepReader(int nodes) => _nodes = nodes;

    /// <exception cref="PlanException">A step is malformed, or a name is unknown.</exception>
    public static ImmutableArray<Step> Read(IEnumerable<JsonObject> steps, int nodes)
    {
        var reader = new StepReader(nodes);
        foreach (var (index, step) in steps.Index())
        {
            try
            {
                reader.Add(Parse(step));
            }
            catch (Exception exception) when (exception is JsonException or PlanException)
            {
                var reason = exception is JsonException json ? PlanFile.Explain(json) : exception.Message;
                throw new PlanException($"step {index + 1}: {reason}", exception);
            }
        }

        var healed = reader._plan.Steps.OfType<FaultEndStep>().Select(step => step.Fault).ToList();
        return reader._plan.Steps.OfType<FaultBeginStep>().FirstOrDefault(step => !healed.Contains(step.Id)) is { } open
            ? throw new PlanException($"the fault {open.Fault.Name} is never healed: give it \"seconds\", or add the step {{\"heal\": \"{open.Id}\"}}.")
            : reader._plan.Steps;
    }

    private static ScenarioStep Parse(JsonObject step)
    {
        if (ScenarioStep.Kinds.Where(candidate => step[candidate.Kind] is not null).ToList() is not [var (kind, fields)])
        {
            var kinds = string.Join(", ", ScenarioStep.Kinds.Select(candidate => candidate.Kind));
            throw new PlanException($"it has the fields [{string.Join(", ", step.Select(item => item.Key))}], but needs exactly one of {kinds}.");
        }

        ScenarioNames.Require("field", step.Select(item => item.Key).Where(key => key != kind), fields);
        return ConfigFile.Bind<ScenarioStep>(step);
    }

    private void Add(ScenarioStep step)
    {
        var when = Anchor(step.Wait ?? step.When);
        if (step.Fault is { } fault)
            AddFault(fault, step, when);
        else if (step.RolloutTo is { } last)
            AddRollout(last, when);
        else if (step.Rollout is { } action)
            _plan.Take(action, when, step.Key, step.Id);
        else if (step.Heal is { } healed)
            _plan.Heal(healed, when, step.Id);
        else if (step.Capture is { } stopped)
            _plan.Capture(stopped, when, step.Label ?? stopped, step.Id);
        else if ((step.Call ?? step.Program) is not null)
            AddAction(step, when);
        else
            _plan.Wait(when, step.Quiet, step.Id);
    }

    private Trigger Anchor(Trigger? when)
    {
        if (when is { Entries: < 0 })
            throw new PlanException("\"entries\" must not be negative.");
        if (_plan.LastId is not { } previous)
            return when ?? new Trigger { Entries = ScenarioStep.WarmUp };
        when ??= new Trigger();
        return ScenarioStep.IsAnchored(when) ? when : when with { After = [previous] };
    }

    private void AddFault(string name, ScenarioStep step, Trigger when)
    {
        var type = FaultCatalogue.All.Named(name).GetType();
        var parameters = step.With ?? [];
        ScenarioNames.Require($"{name} parameter", parameters.Select(item => item.Key), ScenarioNames.ParametersOf(type).Select(property => property.Name));
        var targets = (step.Targets ?? [FaultTarget.Leader]).SelectMany(target => target == ScenarioStep.AllNodes ? NodeIds.All(_nodes) : [target]);
        var fault = (Fault)ConfigFile.Bind(parameters, type) with { Targets = [.. targets] };
        var id = _plan.Inject(fault, when, step.MayCostQuorum, step.Id);
        if (step.Seconds is { } length)
            _plan.Heal(id, new Trigger { After = [id], Delay = length });
    }

    private void AddAction(ScenarioStep step, Trigger when)
    {
        var id = step.Id
            ?? $"{(step.Call is null ? "program" : "call")}-{_plan.Steps.OfType<ActionStep>().Count() + 1}";
        ActionStep action = step.Call is { } method
            ? new CallStep { Id = id, When = when, Call = method.Replace('/', '.'), With = step.With, Until = step.Until }
            : new ProgramStep { Id = id, When = when, Program = step.Program!, Args = step.Args, Sealed = step.Sealed };
        _plan.Add(action with { Target = step.Target, Timeout = step.Timeout, MayFail = step.MayFail });
    }

    private void AddRollout(string last, Trigger when)
    {
        var order = RolloutAction.InOrder;
        ScenarioNames.Require("rollout step", [last], order);
        var next = _plan.Steps.OfType<RolloutStep>().LastOrDefault() is { } taken ? ScenarioNames.Actions.IndexOf(taken.Action) + 1 : 0;
        if (next > order.IndexOf(last))
            throw new PlanException($"the rollout is already past {last}; the order is {string.Join(", ", order)}.");
        foreach (var action in order[next..(order.IndexOf(last) + 1)])
        {
            _plan.Take(action, when);
            when = new Trigger { After = [action] };
        }
    }
}
