using System.Text;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Runs a container to completion and removes it.</summary>
internal sealed class OneShot(EngineClient engine, TimeProvider time)
{
    /// <summary>The approximate number of output characters to keep.</summary>
    public int MaxOutput { get; init; } = 256 * 1024;

    /// <summary>
    /// Runs a container and returns its exit code and output. Kills it after <paramref name="limit"/>.
    /// </summary>
    /// <param name="cancellationToken">The container is also removed on cancellation.</param>
    /// <param name="ended">Called with its id once it has ended, before it is removed: its files are still there.</param>
    public async Task<CommandResult> RunAsync(
        string name, CreateContainerParameters container, TimeSpan limit, CancellationToken cancellationToken, Func<string, Task>? ended = null)
    {
        var id = await engine.Containers.CreateAsync(name, container, CancellationToken.None);
        try
        {
            await engine.Containers.StartAsync(id, CancellationToken.None);
            var result = await FinishAsync(id, limit, cancellationToken);
            if (ended is not null)
                await ended(id);
            return result;
        }
        finally
        {
            await engine.Containers.RemoveAsync(id, CancellationToken.None);
        }
    }

    private async Task<CommandResult> FinishAsync(string id, TimeSpan limit, CancellationToken cancellationToken)
    {
        var end = engine.Containers.WaitAsync(id, cancellationToken);
        var note = "";
        try
        {
            await end.WaitAsync(limit, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            await engine.Containers.KillAsync(id, "KILL", cancellationToken);
            note = $"elastickv-jepsen: killed after {limit.TotalSeconds} s\n";
        }

        return new CommandResult(await end, await OutputAsync(id, cancellationToken) + note);
    }

    private async Task<string> OutputAsync(string id, CancellationToken cancellationToken)
    {
        var output = new StringBuilder();
        await foreach (var piece in engine.Containers.FollowLogAsync(id, null, cancellationToken))
        {
            if (output.Length < MaxOutput)
                output.Append(Encoding.UTF8.GetString(piece.Bytes));
        }

        return output.ToString();
    }
}
