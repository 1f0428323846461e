using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Removes the containers, networks and volumes that runs have created in a Docker Engine.</summary>
internal sealed class Leftovers(EngineClient engine)
{
    /// <summary>
    /// The number of removal attempts. A volume or network may stay busy briefly after its last container is removed.
    /// </summary>
    private const int Tries = 20;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Saves the disks of runs whose process has died, then removes their resources. Keeps a run whose disks cannot be
    /// saved.
    /// </summary>
    /// <param name="saveDisks">False to remove the disks unsaved.</param>
    public async Task<Removal> RemoveDeadRunsAsync(bool saveDisks, CancellationToken cancellationToken)
    {
        var notes = new List<string>();
        var dead = (await engine.Containers.ListAsync(RunLabels.Run, cancellationToken)).Where(container => IsDead(container.Labels)).ToList();
        foreach (var owner in dead.Select(container => RunOwner.Parse(container.Labels![RunLabels.Owner])).Distinct())
            DebuggerFiles.RemoveOf(owner!.Process);
        var kept = saveDisks ? await SaveDisksAsync(dead, notes, cancellationToken) : [];
        var resources = await RemoveAsync(
            RunLabels.Run, labels => IsDead(labels) && !kept.Contains(labels![RunLabels.Run]), cancellationToken);
        return new Removal(resources, notes);
    }

    /// <summary>Removes the resources of all runs, including active ones, and returns their number.</summary>
    public Task<int> RemoveAllRunsAsync(CancellationToken cancellationToken) => RemoveAsync(RunLabels.Run, _ => true, cancellationToken);

    /// <summary>Removes one run's resources and returns their number.</summary>
    internal Task<int> RemoveAsync(RunLabels run, CancellationToken cancellationToken) => RemoveAsync(run.Selector, _ => true, cancellationToken);

    private static bool IsDead(IDictionary<string, string>? labels) =>
        labels is not null && labels.TryGetValue(RunLabels.Owner, out var owner) && RunOwner.Parse(owner)?.IsDead == true;

    /// <summary>Saves the disks of dead runs, and returns the ids of the runs that could not be saved.</summary>
    private async Task<HashSet<string>> SaveDisksAsync(IEnumerable<ContainerListResponse> dead, List<string> notes, CancellationToken cancellationToken)
    {
        var kept = new HashSet<string>(StringComparer.Ordinal);
        foreach (var run in dead.Where(container => container.Labels!.ContainsKey(RunLabels.Folder))
            .GroupBy(container => (Id: container.Labels![RunLabels.Run], Folder: container.Labels[RunLabels.Folder])))
        {
            try
            {
                if (await new DeadRun(engine, run.Key.Folder, [.. run]).SaveDisksAsync(cancellationToken) is not { } saved)
                    kept.Add(run.Key.Id);
                else if (saved.Count > 0)
                    notes.Add(
                        $"saved the disks of {string.Join(", ", saved.Order(StringComparer.Ordinal))}, which a killed "
                            + $"run left in the Engine; check that run with {OwnCommand.Name} judge {run.Key.Folder}");
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException or EngineException { Status: not null })
            {
                kept.Add(run.Key.Id);
                notes.Add($"the disks of the killed run {run.Key.Folder} stay in the Engine because they cannot be saved: {e.Message}; clean --discard-disks removes them without saving");
            }
        }

        return kept;
    }

    private async Task<int> RemoveAsync(string selector, Func<IDictionary<string, string>?, bool> choose, CancellationToken cancellationToken)
    {
        var containers = (await engine.Containers.ListAsync(selector, cancellationToken)).Where(container => choose(container.Labels)).ToList();
        await Task.WhenAll(containers.Select(container => engine.Containers.RemoveAsync(container.ID, cancellationToken)));
        var networks = (await engine.Resources.NetworksAsync(selector, cancellationToken))
            .Where(network => choose(network.Labels)).ToList();
        var volumes = (await engine.Resources.VolumesAsync(selector, cancellationToken))
            .Where(volume => choose(volume.Labels)).ToList();
        await Task.WhenAll(
            [
                .. networks.Select(
                    network => RemoveAsync(() => engine.Resources.RemoveNetworkAsync(network.ID, cancellationToken))),
                .. volumes.Select(
                    volume => RemoveAsync(() => engine.Resources.RemoveVolumeAsync(volume.Name, cancellationToken))),
            ]);
        return containers.Count + networks.Count + volumes.Count;
    }

    private static async Task RemoveAsync(Func<Task> remove)
    {
        try
        {
            await Repeat.TryAsync(
                async _ =>
                {
                    await remove();
                    return true;
                },
                failure => failure is EngineException { Status: not null, IsNotFound: false }, Tries, Pause, TimeProvider.System, CancellationToken.None);
        }
        catch (EngineException e) when (e.IsNotFound)
        {
            // Already removed.
        }
    }
}
