using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>
/// Decides whether Raft entries that the suite cannot decode explain a difference between a store and its log. An entry
/// type in the inventory of known formats may write only its declared key prefixes; other types may write any row.
/// </summary>
internal sealed class EntryClaims(LoggedVersions log, AuditNotes notes)
{
    /// <summary>Whether the log has an unknown entry, which may even overwrite a version.</summary>
    public bool HasUnlisted => log.HasUnlisted;

    /// <summary>
    /// Returns a message suffix that cites the user's format declarations which a mismatched row may contradict. Empty
    /// if there are none.
    /// </summary>
    public string Cite(string row)
    {
        var lines = log.Undecoded.Values.Select(one => one.Line).Append(RowKey.Parse(row).Layout?.Line)
            .Where(line => line?.Place is not null).Select(line => line!.Citation);
        return string.Join(" or ", lines) is [_, ..] cited ? $"; this contradicts {cited}" : "";
    }

    /// <summary>
    /// Checks whether an undecoded Raft entry may have written or removed a row, and if so records that the row is
    /// unverified.
    /// </summary>
    /// <param name="state">The state. A store need not note the index of every entry.</param>
    /// <param name="row">The row's printable key.</param>
    /// <param name="isAdded">
    /// Whether the row is present. A missing row may be lost data, so no inventory line is suggested.
    /// </param>
    public bool Explain(ReplicaState state, string row, bool isAdded = false)
    {
        var lines = log.Undecoded.Values.Where(one => !state.IsSnapshot || one.First <= state.Index)
            .Select(one => one.Line).ToList();
        if (lines.Find(line => (line.Writes ?? []).Any(one => row.StartsWith(one, StringComparison.Ordinal))) is { } by)
        {
            notes.NotApplicable("rows-of-new-entries", $"the rows of {by.Citation} were not compared with the log");
            return true;
        }

        if (isAdded && lines.Find(line => line.Place is null) is { } unlisted)
        {
            var line = unlisted with { Writes = [RowSample.FindPrefix(row)] };
            notes.SwitchOff(BlindChecks.LoggedRows, new("some entries of the Raft log", line));
        }

        return HasUnlisted;
    }
}
