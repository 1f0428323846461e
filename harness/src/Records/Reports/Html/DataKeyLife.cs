namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>When a data key (DEK) was created and active, and how much data it encrypted.</summary>
/// <param name="Purpose"><c>storage</c> or <c>raft</c>.</param>
/// <param name="Made">When the cluster learned it, in seconds since the start of the run.</param>
/// <param name="From">When it began encrypting new data; null if it never did.</param>
/// <param name="To">When another took its place; null if none did.</param>
/// <param name="Opened">The number of rows or log entries that the disk audit decrypted with it.</param>
internal sealed record DataKeyLife(string Purpose, string Id, double Made, double? From, double? To, long Opened);
