using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Defines where a canary may appear in cleartext (spec §8). Each location is encrypted from a given phase on, and may
/// hold cleartext only of writes invoked before that phase was confirmed, including those that overlap the cutover.
/// After all old values are rewritten and compacted away, the scan allows none.
/// </summary>
internal sealed class PlacementRules
{
    private static readonly ImmutableDictionary<Place, string> SealedFrom = new Dictionary<Place, string>
    {
        [Place.RaftLog] = Phase.Phase2,
        [Place.Store] = Phase.Phase1,
        [Place.Snapshots] = Phase.Phase1,
        [Place.Sidecar] = Phase.Phase1,
        [Place.NodeLog] = Phase.Phase1,
        [Place.Dump] = Phase.Phase1,
        [Place.FileName] = Phase.Phase1,
        [Place.Other] = Phase.Phase1,
    }.ToImmutableDictionary();

    private readonly ImmutableArray<string> _reached;
    private readonly int[] _sealedAt;
    private readonly bool _outputIsInScope;

    /// <param name="outputIsInScope">Whether process logs and dumps are checked like other files.</param>
    public PlacementRules(ImmutableArray<string> phasesReached, bool outputIsInScope = true)
    {
        _reached = phasesReached;
        _sealedAt = new int[Enum.GetValues<Place>().Length];
        foreach (var (place, phase) in SealedFrom)
        {
            var at = phasesReached.IndexOf(phase);
            _sealedAt[(int)place] = at < 0 ? int.MaxValue : at;
        }

        _outputIsInScope = outputIsInScope;
    }

    /// <summary>Position of a phase in the run, -1 when the run never reached it.</summary>
    public int Rank(string phase) => _reached.IndexOf(phase);

    /// <summary>
    /// Checks whether a canary from the phase with this <see cref="Rank"/> may appear in cleartext in a location.
    /// </summary>
    public bool Allows(int rank, Place place) => rank < _sealedAt[(int)place] || (!_outputIsInScope && place is (Place.NodeLog or Place.Dump));

    /// <summary>
    /// Checks whether a canary from the phase with this <c>Rank</c> may appear in cleartext in every location.
    /// </summary>
    public bool AllowsEverywhere(int rank) => Array.TrueForAll(_sealedAt, sealedAt => rank < sealedAt);

    /// <summary>Returns the first phase whose values must be encrypted in a location.</summary>
    public static string SealingPhase(Place place) => SealedFrom[place];
}
