using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Lives;

/// <summary>The distinct envelopes of a life's disks, with their files, rows and values, but not the disks.</summary>
internal sealed record LifeNonces(ImmutableArray<CarvedFile> Earlier, ImmutableArray<CarvedFile> Latest)
{
    public static LifeNonces None { get; } = new([], []);

    public IEnumerable<CarvedEnvelope> All => Earlier.Concat(Latest).SelectMany(file => file.Envelopes);

    public LifeNonces Add(IEnumerable<CarvedFile> disk)
    {
        var (known, latest) = (All.Select(Identify).ToHashSet(), new List<CarvedFile>());
        foreach (var (image, file, envelopes) in disk)
        {
            EnvelopeList added =
                [.. envelopes.Where(one => (one.IsOpened || !one.Values.IsEmpty) && known.Add(Identify(one)))];
            if (added.Count > 0)
                latest.Add(new(new DiskImage(image.Node, "this step", []), DiskFile.Of(file.Path, []), added));
        }

        var older = Latest.Select(file => file with { Image = file.Image with { Label = "an earlier step" } });
        return new LifeNonces(Earlier.AddRange(older), [.. latest]);
    }

    /// <summary>An earlier step knew fewer values, so a copy of its envelope may seem to hold one more.</summary>
    public IEnumerable<(NonceUse First, NonceUse Second)> FindReuses() => new NonceLedger([.. Earlier, .. Latest])
        .Reuses.Where(uses => uses.Second.Envelope.IsOpened || uses.First.Envelope.Head != uses.Second.Envelope.Head);

    private static (UInt128, Nonce, (uint, uint), uint, bool) Identify(CarvedEnvelope one) =>
        (one.Key.Fingerprint, one.Nonce, one.Tag, one.Head, one.IsOpened);
}
