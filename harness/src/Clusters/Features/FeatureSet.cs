using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>The features that the user has declared. The others are looked for under their usual names.</summary>
internal sealed class FeatureSet
{
    /// <summary>The key of the project file, and the name of the option.</summary>
    public const string Key = "features";

    private const string KekFlag = $"--{Flags.KekFile}";

    private FeatureSet(ImmutableArray<Declaration> declared) => Declared = declared;

    public static FeatureSet None { get; } = new([]);

    public ImmutableArray<Declaration> Declared { get; }

    /// <summary>The build's flags that have another name in the suite, without dashes.</summary>
    private IEnumerable<(string Usual, string Own)> Renamed =>
    [
        (Flags.NextKekFile, this[Feature.Rewrap].KekFlag!),
        (Flags.WriteBudget, this[Feature.WriteBudget][Role.Flag]!),
    ];

    public Declaration this[Feature feature] =>
        Declared.FirstOrDefault(one => one.Feature == feature) ?? new(feature, []);

    /// <exception cref="FormatException">A text is no declaration, or repeats a feature.</exception>
    public static FeatureSet Parse(ImmutableArray<string> texts)
    {
        var declared = ImmutableArray<Declaration>.Empty;
        foreach (var text in texts)
        {
            try
            {
                declared = declared.Add(Declaration.Parse(text));
            }
            catch (FormatException mistake)
            {
                throw new FormatException($"\"{text}\" declares no feature: {mistake.Message}.", mistake);
            }

            if (declared.Count(one => one.Feature == declared[^1].Feature) > 1)
                throw new FormatException($"{declared[^1].Feature.Name} is declared twice: put its names in one text.");
        }

        return declared.IsEmpty ? None : new(declared);
    }

    public bool Declares(Feature feature) => Declared.Any(one => one.Feature == feature);

    /// <summary>Returns the flags of a build's help under the suite's names.</summary>
    public ImmutableSortedSet<string> ToUsualFlags(ImmutableSortedSet<string> own) =>
        own.Except(Renamed.SelectMany(flag => (string[])[flag.Usual, flag.Own]))
            .Union(Renamed.Where(flag => own.Contains(flag.Own)).Select(flag => flag.Usual));

    /// <summary>Returns a method, as <c>Service.Method</c>, and its JSON request under the build's names.</summary>
    public (string Method, string Json) ToOwnCall(string method, string json) =>
        Declared.FirstOrDefault(one => method == $"{Declaration.Service}.{one.Feature.Call}") is { } names
            ? (names.FindMethod(Role.Call)!, names.Feature.Names.Aggregate(json, (done, name) =>
                done.Replace($"\"{name.Usual}\":", $"\"{names[name.Role]}\":", StringComparison.Ordinal)))
            : (method, json);

    /// <summary>Returns a node's arguments under the build's names.</summary>
    public ImmutableArray<string> ToOwnArguments(ImmutableArray<string> usual)
    {
        var (first, next) = (usual.IndexOf(KekFlag) + 1, usual.IndexOf($"--{Flags.NextKekFile}") + 1);
        if (this[Feature.Rewrap].Declares(Role.PreviousKek) && first > 0 && next > 0)
            usual = usual.SetItem(first, usual[next]).SetItem(next, usual[first]);
        return [.. usual.Select(word => Renamed.Aggregate(word, (done, flag) =>
            word.Split('=')[0] == $"--{flag.Usual}" ? $"--{flag.Own}{word[(flag.Usual.Length + 2)..]}" : done))];
    }
}
