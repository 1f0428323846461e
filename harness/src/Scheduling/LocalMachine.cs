using Elastickv.Jepsen.Harness.Doctor;

namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>Measures this machine, within the limits of the suite's control group.</summary>
/// <param name="print">Receives the reason, once for each resource that holds work back.</param>
internal sealed class LocalMachine(
    IEnumerable<MachineResource> resources, KernelCounters kernel, Action<string> print) : IMachine
{
    /// <summary>The part of a resource that work may take. Captures, copies and reports need the rest.</summary>
    private const double UsableShare = 0.8;

    private readonly List<MachineResource> _resources = [.. resources.Where(one => !one.IsPerProcess)];
    private readonly Dictionary<MachineResource, long> _freeAtRest = [];
    private readonly HashSet<MachineResource> _named = [];
    private long _throttled = kernel.ReadCpuQuota()?.ThrottledPeriods ?? 0;

    public int Cores => Environment.ProcessorCount;

    public double ReadBacklog()
    {
        var (tasks, processors) = kernel.CountActiveTasks();
        var (quota, before) = (kernel.ReadCpuQuota(), _throttled);
        _throttled = quota?.ThrottledPeriods ?? 0;

        // The tasks are those of the whole host, so divide by our quota only while it throttles us.
        return tasks / (_throttled > before ? quota!.Value.Cores : Math.Max(processors, 1));
    }

    /// <remarks>
    /// A running item may not have taken its share yet, so the shares are counted against what was free at rest. Other
    /// programs and stored runs take more meanwhile, so the item must also fit twice into what is free now.
    /// </remarks>
    public bool Holds(IReadOnlyCollection<WorkItem> running, WorkItem item)
    {
        foreach (var resource in _resources)
        {
            var free = resource.ReadFree();
            if (running.Count == 0)
                _freeAtRest[resource] = free;
            else if (free < 2 * Weigh(item) || running.Append(item).Sum(Weigh) > UsableShare * _freeAtRest[resource])
                return Refuse(resource);

            long Weigh(WorkItem one) => one.CurrentNodes * resource.FindShare(one.Groups, one.IsLoaded);
        }

        return true;
    }

    private bool Refuse(MachineResource resource)
    {
        if (_named.Add(resource))
            print($"Running fewer clusters at a time ({resource.Name}). For more, {resource.Remedy}.");
        return false;
    }
}
