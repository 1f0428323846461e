using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>A workload of generated requests to an AWS service, checked against the model of that service.</summary>
/// <param name="model">The name of the model, which is also that of the protocol.</param>
/// <param name="generations">The groups of shared keys.</param>
internal abstract class ServiceWorkload(string name, string model, Generations generations) : SeparateWorkload
{
    private readonly SortedSet<string> _written = new(StringComparer.Ordinal);

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(name, model)];

    internal string Protocol { get; } = model;

    protected Generations Groups => generations;

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
        [.. invocation.Value.Items!.Value.Select(step => step[0].Text!).Distinct(StringComparer.Ordinal)];

    public override void Invoked(Invocation invocation, OperationSlot slot) => generations.Invoked(invocation);

    public override void Completed(Invocation invocation, Completion completion)
    {
        generations.Completed(invocation, completion);
        if (completion.Type != OperationType.Fail && !OnlyReads(invocation) && Generations.IsShared(invocation))
            _written.Add(invocation.Key!);
    }

    public override ImmutableArray<Invocation> ReadEverything() =>
    [
        .. _written.SelectMany(group =>
            ReadAll(group).Select(request => ServiceSteps.Invoke(FunctionName.Read, group, request))),
    ];

    public override IEnumerable<(string? Key, OperationValue Value)> Written(
        string? key, string function, OperationValue value) =>
        value.Items!.Value
            .SelectMany(step => FindStrings(ServiceSteps.Parse(step).ParseJson()))
            .Select(text => (KeyOf(key, text), OperationValue.Of(text.GetValue<string>())));

    public override IClient Open(INode node, TimeSpan limit) => new ServiceClient(Connect(node, limit));

    /// <summary>
    /// Returns the request that creates the table, queue or bucket that <c>first</c> needs, or null if the history
    /// already contains it.
    /// </summary>
    public abstract Request? FindSetup(Request first);

    internal override double RaceShare(Invocation invocation) => generations.RaceShare(invocation);

    /// <summary>Creates a coverage requirement that the operation succeeds on shared keys.</summary>
    protected static Witness OnSharedKeys(string operation) =>
        Witness.Succeeded(operation) with { Applies = Generations.IsShared };

    /// <summary>Creates a coverage requirement that a reply to the operation contains <c>text</c>.</summary>
    protected static Witness Replied(string operation, string text, string absence) => Witness.Succeeded(operation) with
    {
        Absence = absence,
        Holds = completion => completion.Value.Items!.Value.Any(step =>
            step[0].Text == operation && step[2].Text!.Contains(text, StringComparison.Ordinal)),
    };

    protected abstract IServiceApi Connect(INode node, TimeSpan limit);

    /// <summary>Returns the requests that read the final state of a key group.</summary>
    protected abstract IEnumerable<Request> ReadAll(string group);

    /// <summary>Returns the key under which a canary found in a request is recorded.</summary>
    protected virtual string? KeyOf(string? group, JsonNode text) => group;

    private static IEnumerable<JsonNode> FindStrings(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(member => FindStrings(member.Value)),
        JsonArray items => items.SelectMany(FindStrings),
        JsonValue when node.GetValueKind() == JsonValueKind.String => [node],
        _ => [],
    };
}
