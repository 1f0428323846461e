using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Starts a node with a wrong, missing, malformed or world-readable KEK file, which it must refuse (D-96, D-98, D-99).
/// </summary>
internal sealed record WrongKek : MisstartFault
{
    private const UnixFileMode Readable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private static readonly ImmutableSortedDictionary<string, Func<ICluster, StartChange>> Files = new Dictionary<string, Func<ICluster, StartChange>>
    {
        ["another key"] = cluster => new StartChange { Kek = Array.ConvertAll(cluster.Kek.ToArray(), part => (byte)~part) },
        ["the next key, which others have beside the present one"] = cluster => new StartChange { Kek = cluster.NextKek },
        ["31 bytes"] = cluster => new StartChange { Kek = cluster.Kek[..^1] },
        ["33 bytes, the last a line feed"] = cluster => new StartChange { Kek = (byte[])[.. cluster.Kek.Span, (byte)'\n'] },
        ["nothing"] = _ => new StartChange { Kek = ReadOnlyMemory<byte>.Empty },
        ["no file"] = _ => new StartChange { KekPlace = KekPlace.Empty },
        ["a folder"] = _ => new StartChange { KekPlace = KekPlace.Folder },
        ["a pipe that nobody writes to"] = _ => new StartChange { KekPlace = KekPlace.Pipe },
        ["the right key for all to read"] = cluster => new StartChange { Kek = cluster.Kek, KekMode = Readable },
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    internal override FaultDescription Description => new()
    {
        Name = "wrong-kek",
        Group = FaultGroup.Keys,
        Summary = "Starts a node with a wrong, missing, malformed or world-readable KEK file. It must refuse to start.",
        Traits = FaultTraits.Stops | FaultTraits.NeedsKekFile,
        After = RolloutAction.Bootstrap,
    };

    protected override ImmutableArray<string> Ways => Every;

    /// <summary>The names of all supported KEK file defects.</summary>
    public static ImmutableArray<string> Every { get; } = [.. Files.Keys];

    protected override string Reason => StartReason.WrongKek;

    protected override StartChange ChangeOf(FaultScene scene) => Files[Way](scene.Cluster);

    /// <summary>
    /// Checks whether the node must refuse the substitute KEK, because it unwraps none of the node's keys. After a
    /// rewrap, the substitute is the correct KEK.
    /// </summary>
    protected override async Task<bool> MustRefuseAsync(FaultScene scene, INode victim, CancellationToken cancellationToken) =>
        await SidecarKeys.ReadAsync(victim, cancellationToken) is { } sidecar && sidecar.IsForeignTo(scene.Cluster.NextKek);
}
