namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The source location of a request in a user's table file.</summary>
/// <param name="Alternative">The index among the requests that the line expands to.</param>
internal sealed record RowOrigin(string File, int Line, int Alternative);
