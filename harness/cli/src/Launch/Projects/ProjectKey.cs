using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Features;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>An option that the project file can set.</summary>
/// <param name="Name">The option's name without its dashes.</param>
/// <param name="YieldsTo">Other command-line options that suppress this key.</param>
internal sealed record ProjectKey(string Name, ProjectValue Value, params string[] YieldsTo)
{
    public const string DropKnown = "drop-known";

    public static ImmutableArray<ProjectKey> All { get; } =
    [
        new("node-binary", ProjectValue.Path, "--image", "--engine"),
        new("image", ProjectValue.Text, "--node-binary"),
        new("admin-binary", ProjectValue.Path, "--node-binary", "--image"),
        new("build-command", ProjectValue.Text),
        new("go-env", ProjectValue.Texts),
        new("pull-request-paths", ProjectValue.Texts),
        new("known-issues", ProjectValue.Paths),
        new("accept-known", ProjectValue.Flag),
        new(DropKnown, ProjectValue.Texts, "--known-issues") { IsCumulative = true },
        new("reproductions", ProjectValue.Path),
        new("formats", ProjectValue.Path),
        new(FeatureSet.Key, ProjectValue.Texts),
        new("requests", ProjectValue.Paths, "--plan"),
        new("scenarios", ProjectValue.Paths, "--no-scenarios") { Scope = ProjectScope.NightlyAndGate },
        new("allow-program", ProjectValue.Paths),
        new("same-answers", ProjectValue.Flag) { Scope = ProjectScope.Comparison },
        new("approved-changes", ProjectValue.Path) { Scope = ProjectScope.Comparison },
        new("settings-file", ProjectValue.Path, "--plan"),
        new("setting", ProjectValue.Texts, "--plan"),
        new("node-arg", ProjectValue.Texts, "--plan"),
        new("node-env", ProjectValue.Texts, "--plan"),
        new("kek-service", ProjectValue.Text, "--plan", "--no-encryption"),
        new("allow-skip", ProjectValue.Texts),
        new("require-promises", ProjectValue.Texts) { Scope = ProjectScope.Gate },
        new("cost-budget", ProjectValue.Texts),
        new("store", ProjectValue.Path),
    ];

    public ProjectScope Scope { get; init; }

    /// <summary>Whether command-line values add to the key's values instead of replacing them.</summary>
    public bool IsCumulative { get; init; }

    public string Option => $"--{Name}";

    public Type Type => Value switch
    {
        ProjectValue.Flag => typeof(bool),
        ProjectValue.Text or ProjectValue.Path => typeof(string),
        _ => typeof(string[]),
    };
}
