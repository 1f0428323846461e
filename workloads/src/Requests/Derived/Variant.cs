namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>A request's arguments after one mutation.</summary>
/// <param name="Place">The position of the word, or the path of the field.</param>
/// <param name="Change">The boundary value, or the name of the change.</param>
internal sealed record Variant(string Place, string Change, string Arguments);
