namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>What the <see cref="WorkQueue"/> measures. It calls one method at a time.</summary>
internal interface IMachine
{
    int Cores { get; }

    /// <summary>Returns how many threads run or wait for a processor or a disk at this moment, per core.</summary>
    double ReadBacklog();

    /// <summary>Checks whether memory, disks and the kernel's limits hold an item beside the running ones.</summary>
    bool Holds(IReadOnlyCollection<WorkItem> running, WorkItem item);
}
