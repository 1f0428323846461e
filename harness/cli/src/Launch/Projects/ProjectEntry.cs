using System.Collections.Immutable;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>A key of a project file with its line, and its values as they would be typed.</summary>
internal sealed record ProjectEntry(ProjectKey Key, int Line, ImmutableArray<string> Values);
