using System.Globalization;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Copies files that a running node has deleted but still holds open, whose data is still on disk. An unprivileged
/// toolbox container joins the node's PID namespace as its user and reads them through <c>/proc</c>.
/// </summary>
internal sealed class DeletedFilesCopy(EngineClient engine, RunLabels labels, string toolbox, TimeProvider time)
{
    private const string Folder = "/tmp/deleted";
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The script that copies deleted open files. It skips sockets, pipes and memory-backed files, and tolerates files
    /// that are closed meanwhile.
    /// </summary>
    private const string Script = $$"""
        mkdir {{Folder}} && cd {{Folder}} && ls /proc/1/fd >/dev/null || exit 1
        for handle in /proc/[0-9]*/fd/*; do
            name=$(readlink "$handle") || continue
            case $name in /memfd:* | /dev/*) continue ;; /*' (deleted)') ;; *) continue ;; esac
            process=${handle#/proc/} && process=${process%%/*}
            copy=$process-${handle##*/}${name% (deleted)}
            mkdir -p "${copy%/*}" && cp --sparse=always "$handle" "$copy" || [ ! -e "$handle" ] || exit 1
        done
        """;

    /// <summary>Copies a node's deleted open files. Returns an error description, or null on success.</summary>
    /// <param name="user">The user that the node runs as.</param>
    /// <param name="target">The capture's folder.</param>
    public async Task<string?> TakeAsync(string node, string container, ImageUser user, string target, CancellationToken cancellationToken)
    {
        try
        {
            var result = await new OneShot(engine, time).RunAsync(labels.Name($"{node}-deleted"), Spec(node, container, user), Limit, cancellationToken, CollectAsync);
            return result.ExitCode == 0 ? null : $"exit {result.ExitCode}: {result.Output.Trim().ReplaceLineEndings("; ")}";
        }
        catch (EngineException e) when (e.Status is not null)
        {
            return e.Message;
        }

        Task CollectAsync(string id) => engine.Containers.ReadArchiveAsync(
            id, Folder, stream => DiskExport.UnpackAsync(stream, parts => Place(target, parts), cancellationToken), cancellationToken);
    }

    /// <summary>Counts a node's open file descriptors from a helper container. Returns null on failure.</summary>
    public async Task<long?> CountOpenAsync(
        string node, string container, ImageUser user, CancellationToken cancellationToken)
    {
        var spec = Spec(node, container, user);
        spec.Cmd = ["sh", "-c", "ls /proc/1/fd >/dev/null && set -- /proc/[0-9]*/fd/* && echo $#"];
        var name = labels.Name($"{node}-descriptors");
        var result = await new OneShot(engine, time).RunAsync(name, spec, Limit, cancellationToken);
        return long.TryParse(result.Output, CultureInfo.InvariantCulture, out var count) ? count : null;
    }

    /// <summary>
    /// Returns the capture path of a deleted file. The path keeps the original folder, which identifies the file's
    /// kind, and adds the descriptor for uniqueness.
    /// </summary>
    /// <param name="target">The capture's folder.</param>
    /// <param name="parts"><c>deleted/PROCESS-HANDLE/path/of/the/file</c>.</param>
    internal static string? Place(string target, IReadOnlyList<string> parts)
    {
        if (parts.Count < 3)
            return null;
        var path = "/" + string.Join('/', parts.Skip(2));
        return $"{NodePaths.BelowCopy(target, path) ?? $"{target}/elsewhere/{Path.GetFileName(path)}"} (deleted, fd {parts[1]})";
    }

    private CreateContainerParameters Spec(string node, string container, ImageUser user) => new()
    {
        Image = toolbox,
        Cmd = ["sh", "-c", Script],
        User = user.ToString(),
        Labels = labels.Of(node),
        HostConfig = new HostConfig { NetworkMode = "none", PidMode = $"container:{container}", CapDrop = ["ALL"], SecurityOpt = ["no-new-privileges"] },
    };
}
