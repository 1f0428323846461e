using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Groups;

/// <summary>A Raft group and its files on every captured disk.</summary>
/// <param name="Id">The N of its folder <c>group-N</c>; null if its files are not in such a folder.</param>
/// <param name="IsDefault">Whether its log holds the bootstrap, cutovers, rotations and writer registrations.</param>
/// <param name="Run">The run with each disk, in the same order, reduced to this group's files and the sidecar.</param>
internal sealed record RaftGroup(ulong? Id, bool IsDefault, RunRecord Run)
{
    public string Name => Id is { } id ? $"group {id}" : "the group without a folder";
}
