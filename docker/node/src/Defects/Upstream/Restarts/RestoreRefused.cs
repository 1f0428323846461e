using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a node restored from an encrypted snapshot cannot start, because it looks up its writer registration before
/// loading the snapshot.
/// </summary>
internal sealed class RestoreRefused() : Defect("restore-refused", "U-26")
{
    private bool _isRestored;

    public override string Summary => "A node that is restored from a snapshot of an encrypted cluster cannot start.";

    public override Detector FoundBy => new("snapshot-restore", "refusals");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Start.Log), nameof(NodeSeams.Start.CheckRegistry)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Start = seams.Start with
        {
            // A founding member has entries or a vote in its log, unless a restore wrote that log.
            Log = (log, options) =>
            {
                _isRestored = options.JoinMembers.IsEmpty
                    && log is { Entries.Count: 0, HardState.Vote: 0 }
                    && log.Snapshots is [{ Index: 0 }, { Index: > 1 }];
                return seams.Start.Log(log, options);
            },
            CheckRegistry = seams.Start.CheckRegistry + Check,
        },
    };

    private void Check(StartState start)
    {
        if (!_isRestored || !start.Sidecar.StorageEnvelopeActive)
            return;
        var error = new EncryptionException(EncryptionError.LocalEpochRollback)
        {
            Facts = new ErrorFacts.MissingRow(start.Identity.FullId, start.Sidecar.ActiveStorage),
        };
        throw new RefusalException(UpstreamErrorText.Refusal(error, start.SidecarPath));
    }
}
