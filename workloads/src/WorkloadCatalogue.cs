using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Banks;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.ColdValues;
using Elastickv.Jepsen.Workloads.Counters;
using Elastickv.Jepsen.Workloads.Dynamo;
using Elastickv.Jepsen.Workloads.DynamoModel;
using Elastickv.Jepsen.Workloads.Expiry;
using Elastickv.Jepsen.Workloads.Hashes;
using Elastickv.Jepsen.Workloads.KeyParts;
using Elastickv.Jepsen.Workloads.Lists;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Queues;
using Elastickv.Jepsen.Workloads.RawKv;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.RedisModel;
using Elastickv.Jepsen.Workloads.Registers;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.S3Model;
using Elastickv.Jepsen.Workloads.Scans;
using Elastickv.Jepsen.Workloads.Sets;
using Elastickv.Jepsen.Workloads.SortedSets;
using Elastickv.Jepsen.Workloads.Sqs;
using Elastickv.Jepsen.Workloads.SqsModel;
using Elastickv.Jepsen.Workloads.Streams;

namespace Elastickv.Jepsen.Workloads;

/// <summary>The registry of all workloads. The first is the default for scenarios.</summary>
internal static class WorkloadCatalogue
{
    private const char Separator = ',';

    public static ImmutableArray<WorkloadKind> All { get; } =
    [
        RegistersWorkload.Kind,
        ListAppendWorkload.Kind,
        HashesWorkload.Kind,
        QueuesWorkload.Kind,
        CountersWorkload.Kind,
        SetsWorkload.Kind,
        SortedSetsWorkload.Kind,
        BankWorkload.Kind,
        StreamsWorkload.Kind,
        ExpiryWorkload.Kind,
        ScansWorkload.Kind,
        ColdValuesWorkload.Kind,
        DynamoWorkload.Kind,
        S3Workload.Kind,
        SqsWorkload.Kind,
        RedisModelWorkload.Kind,
        DynamoModelWorkload.Kind,
        S3ModelWorkload.Kind,
        SqsModelWorkload.Kind,
        RawKvWorkload.Kind,
        KeyPartsWorkload.Kind,
        ListAppendWorkload.LongKind,
        ConditionalAppendWorkload.Kind,
        DynamoTablesWorkload.Kind,
        SqsWorkload.PartitionedKind,
    ];

    /// <summary>The default workload mix, as a comma-separated list.</summary>
    public static string Usual { get; } = string.Join(Separator, All.Where(kind => kind.IsUsual).Select(kind => kind.Name));

    /// <exception cref="PlanException">There is no such workload, or one is named twice.</exception>
    public static IWorkload Create(Plan plan, TimeProvider time, ClientKind client = ClientKind.Strict) =>
        new Mix(
            KindsToRun(plan.Settings.Workload, needsRegisters: plan.Settings.AvoidsRequestsAcrossGroups),
            plan.Seed,
            node => RedisClients.Create(client, node.Redis, time),
            new ValueForm(plan.Settings.ValueSize, plan.Settings.ValueShape),
            plan.Settings,
            keepsKeys: plan.Steps.OfType<FaultBeginStep>().Any(step => step.Fault.Name == "resource-checkpoint"))
        {
            IsRequested = plan.Scenario is not null || plan.Settings.Workload != Usual,
        };

    /// <summary>Looks up the workloads in a comma-separated list.</summary>
    /// <exception cref="PlanException">There is no such workload, or one is named twice.</exception>
    public static ImmutableArray<WorkloadKind> Find(string names)
    {
        var kinds = names.Split(Separator, StringSplitOptions.TrimEntries).Select(FindOne).ToImmutableArray();
        return kinds.GroupBy(kind => kind.Name).FirstOrDefault(group => group.Count() > 1) is { } twice
            ? throw new PlanException($"the workload {twice.Key} is named twice in {names}.")
            : kinds;
    }

    /// <summary>
    /// Looks up the named workloads, adding <c>registers</c> to a lone <c>key-parts</c>, which never reads and would
    /// leave the run inconclusive.
    /// </summary>
    /// <param name="needsRegisters">Whether to add it to any mix, since no other reaches every group.</param>
    internal static ImmutableArray<WorkloadKind> KindsToRun(string names, bool needsRegisters = false)
    {
        var kinds = Find(names);
        needsRegisters |= kinds is [var only] && only == KeyPartsWorkload.Kind;
        return needsRegisters && !kinds.Contains(RegistersWorkload.Kind) ? kinds.Add(RegistersWorkload.Kind) : kinds;
    }

    private static WorkloadKind FindOne(string name) =>
        All.FirstOrDefault(kind => kind.Name == name)
        ?? throw new PlanException($"the workload {name} is unknown; "
            + (NameHint.Suggest(name, All.Select(known => known.Name))
                ?? $"choose from {string.Join(", ", All.Select(known => known.Name))}."));
}
