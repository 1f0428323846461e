using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Removes what runs have created in an Engine: containers first, then the networks and volumes that they used.</summary>
public sealed class Leftovers(EngineClient engine)
{
    /// <summary>A volume or network may be busy for a moment after its last container went.</summary>
    private const int Tries = 20;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Removes everything of runs whose process has ended, once their disks are saved to their folders; what cannot be saved is kept.</summary>
    /// <param name="saveDisks">False to remove the disks unsaved.</param>
    public async Task<Removal> RemoveDeadRunsAsync(bool saveDisks, CancellationToken cancellationToken)
    {
        var notes = new List<string>();
        var dead = (await engine.Containers.ListAsync(RunLabels.Run, cancellationToken)).Where(container => IsDead(container.Labels)).ToList();
        foreach (var owner in dead.Select(container => RunOwner.Parse(container.Labels![RunLabels.Owner])).Distinct())
            DebuggerFiles.RemoveOf(owner!.Process);
        var kept = saveDisks ? await SaveDisksAsync(dead, notes, cancellationToken) : [];
        var things = await RemoveAsync(RunLabels.Run, labels => IsDead(labels) && !kept.Contains(labels![RunLabels.Run]), cancellationToken);
        return new Removal(things, notes);
    }

    /// <summary>Removes everything of every run, also of one that goes on. Returns how many things.</summary>
    public Task<int> RemoveAllRunsAsync(CancellationToken cancellationToken) => RemoveAsync(RunLabels.Run, _ => true, cancellationToken);

    /// <summary>Removes everything of one run.</summary>
    internal Task<int> RemoveAsync(RunLabels run, CancellationToken cancellationToken) => RemoveAsync(run.Selector, _ => true, cancellationToken);

    private static bool IsDead(IDictionary<string, string>? labels) =>
        labels is not null && labels.TryGetValue(RunLabels.Owner, out var owner) && RunOwner.Parse(owner)?.IsDead == true;

    /// <summary>Returns the runs that must be kept.</summary>
    private async Task<HashSet<string>> SaveDisksAsync(IEnumerable<ContainerListResponse> dead, List<string> notes, CancellationToken cancellationToken)
    {
        var kept = new HashSet<string>(StringComparer.Ordinal);
        foreach (var run in dead.Where(container => container.Labels!.ContainsKey(RunLabels.Folder)).GroupBy(container => (Id: container.Labels![RunLabels.Run], Folder: container.Labels[RunLabels.Folder])))
        {
            try
            {
                if (await new DeadRun(engine, run.Key.Folder, [.. run]).SaveDisksAsync(cancellationToken) is not { } saved)
                    kept.Add(run.Key.Id);
                else if (saved.Count > 0)
                    notes.Add($"saved the disks of {string.Join(", ", saved.Order(StringComparer.Ordinal))}, which a killed run left in the Engine; check that run with {OwnCommand.Name} judge {run.Key.Folder}");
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
        var networks = (await engine.Things.NetworksAsync(selector, cancellationToken)).Where(network => choose(network.Labels)).ToList();
        var volumes = (await engine.Things.VolumesAsync(selector, cancellationToken)).Where(volume => choose(volume.Labels)).ToList();
        await Task.WhenAll(
            [
                .. networks.Select(network => RemoveAsync(() => engine.Things.RemoveNetworkAsync(network.ID, cancellationToken))),
                .. volumes.Select(volume => RemoveAsync(() => engine.Things.RemoveVolumeAsync(volume.Name, cancellationToken))),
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
            // Somebody else has removed it.
        }
    }
}
