using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <param name="Program">Path of the executable.</param>
/// <param name="Arguments">Its arguments, without the program itself.</param>
/// <param name="Folder">Its working folder.</param>
/// <param name="Environment">Variables set on top of the suite's own.</param>
internal sealed record ProcessCommand(
    string Program, ImmutableArray<string> Arguments, string Folder, ImmutableDictionary<string, string> Environment)
{
    /// <summary>Whether this is a user's own program, to which <see cref="ChildEnvironment"/> does not apply.</summary>
    internal bool KeepsCallerEnvironment { get; init; }
}
