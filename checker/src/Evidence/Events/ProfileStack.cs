using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>One stack of a Go profile.</summary>
/// <param name="Amount">Its goroutines, or its estimated live bytes.</param>
/// <param name="Site">The innermost function in the node's own code, or else in any.</param>
/// <param name="Frames">Each as <c>function (file:line)</c>, innermost first.</param>
internal sealed record ProfileStack(long Amount, string Site, ImmutableArray<string> Frames);
