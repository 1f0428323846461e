using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Limits concurrent faults to combinations that a correct cluster must survive and the suite can heal. Thread-safe.
/// </summary>
/// <param name="nodes">The size of the cluster.</param>
internal sealed class FaultBudget(int nodes)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Fault> _active = new(StringComparer.Ordinal);
    private readonly HashSet<string> _wiping = new(StringComparer.Ordinal);
    private readonly HashSet<string> _captured = new(StringComparer.Ordinal);
    private bool _isStepRunning;
    private bool _isStepOverdue;
    private bool _isQuiet;

    /// <summary>Whether no fault is active.</summary>
    public bool IsEmpty
    {
        get
        {
            lock (_lock)
                return _active.Count == 0;
        }
    }

    /// <summary>
    /// Whether a disk wipe is in progress. Key operations must wait, because the node must first be registered under
    /// every key that it has used.
    /// </summary>
    public bool IsWiping
    {
        get
        {
            lock (_lock)
                return _wiping.Count > 0;
        }
    }

    /// <summary>Admits a fault with resolved targets if it is compatible with the active faults.</summary>
    /// <param name="id">The fault's step id.</param>
    /// <param name="mayCostQuorum">Whether it may disable one node more than the cluster can spare.</param>
    public bool TryEnter(string id, Fault fault, bool mayCostQuorum)
    {
        lock (_lock)
        {
            if (_isStepOverdue || _isQuiet || (fault.WipesNodes && _isStepRunning))
                return false;
            if (_active.Values.Any(other => other.RunsAlone || fault.RunsAlone))
                return false;
            if (fault.ControlsProcess && fault.Nodes.Any(IsControlled))
                return false;
            var disabled = _active.Values.Where(other => other.DisablesNodes).SelectMany(other => other.Nodes).ToHashSet(StringComparer.Ordinal);
            var most = fault.NeedsCluster ? 0 : Math.Max(1, (nodes - 1) / 2) + (mayCostQuorum ? 1 : 0);
            if (fault.DisablesNodes && disabled.Count > 0 && disabled.Union(fault.Nodes, StringComparer.Ordinal).Count() > most)
                return false;
            _active[id] = fault;
            if (fault.WipesNodes)
                _wiping.Add(id);
            return true;
        }
    }

    /// <summary>Notes that the injection of a fault is complete.</summary>
    public void Injected(string id)
    {
        lock (_lock)
            _wiping.Remove(id);
    }

    /// <summary>Notes that a fault is healed, or was not injected.</summary>
    public void Leave(string id)
    {
        lock (_lock)
        {
            _wiping.Remove(id);
            _active.Remove(id);
        }
    }

    /// <summary>Checks whether any admitted fault disables the node.</summary>
    public bool Disables(string node)
    {
        lock (_lock)
            return _active.Values.Any(fault => fault.DisablesNodes && fault.Nodes.Contains(node));
    }

    /// <summary>Reserves a node's process for a capture, unless a fault controls it.</summary>
    public bool TryBeginCapture(string node)
    {
        lock (_lock)
            return !IsControlled(node) && _captured.Add(node);
    }

    public void EndCapture(string node)
    {
        lock (_lock)
            _captured.Remove(node);
    }

    /// <summary>
    /// Blocks new faults until <see cref="EndQuiet"/>. Returns false if already quiet, or if an active fault is slow to
    /// heal.
    /// </summary>
    public bool TryBeginQuiet()
    {
        lock (_lock)
        {
            if (_isQuiet || _active.Values.Any(fault => fault.NeedsCluster))
                return false;
            return _isQuiet = true;
        }
    }

    public void EndQuiet()
    {
        lock (_lock)
            _isQuiet = false;
    }

    /// <summary>
    /// Records the state of the current key operation. While it is overdue, no fault is admitted, so that it can
    /// complete.
    /// </summary>
    public void SetStep(bool isRunning, bool isOverdue = false)
    {
        lock (_lock)
            (_isStepRunning, _isStepOverdue) = (isRunning, isOverdue);
    }

    private bool IsControlled(string node) =>
        _captured.Contains(node) || _active.Values.Any(fault => fault.ControlsProcess && fault.Nodes.Contains(node));
}
