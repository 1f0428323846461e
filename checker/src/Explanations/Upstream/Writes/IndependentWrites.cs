using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>Finds the row versions that a replica must hold even if it skipped some other requests.</summary>
internal static class IndependentWrites
{
    /// <summary>
    /// Returns the row versions that a replica must hold despite the <c>skipped</c> requests. Their writers do not
    /// conflict with a skipped request, even transitively. Excludes two-phase commits, commands and deletions, which
    /// depend on earlier rows.
    /// </summary>
    /// <param name="requests">The requests of each group in log order.</param>
    /// <param name="skipped">Those that the replica may have skipped.</param>
    public static HashSet<(string? Key, ulong? Version)> Find(
        IEnumerable<LoggedRequest> requests, HashSet<LoggedRequest> skipped)
    {
        var independent = new HashSet<(string? Key, ulong? Version)>();
        var uncertainUntil = new Dictionary<string, ulong>(StringComparer.Ordinal);
        foreach (var request in requests)
        {
            var keys = request.Rows.ConvertAll(row => row.Key);
            if (skipped.Contains(request) || request.Phase != RequestPhase.OnePhase
                || keys.Concat(request.Reads).Any(key => uncertainUntil.GetValueOrDefault(key) > request.Start))
            {
                foreach (var key in keys)
                    uncertainUntil[key] = Math.Max(uncertainUntil.GetValueOrDefault(key), request.Commit);
                continue;
            }

            foreach (var version in request.Written.Where(version => version.Row.Value is not null))
                independent.Add((PrintableKey.Of(Encoding.Latin1.GetBytes(version.Row.Key)), version.Timestamp));
        }

        return independent;
    }
}
