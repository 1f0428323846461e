namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Where a user wrote a row.</summary>
/// <param name="Alternative">Tells apart the rows of one line.</param>
internal sealed record RowOrigin(string File, int Line, int Alternative);
