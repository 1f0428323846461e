using System.Collections.Immutable;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>A project file's key, with its line number and its values in command-line form.</summary>
internal sealed record ProjectEntry(ProjectKey Key, int Line, ImmutableArray<string> Values);
