using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Schemas;

namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>Which of the designed features a build has, and what would make the suite find the others.</summary>
internal sealed record FeatureSurvey
{
    private const string Remedy = "to declare it";

    public static FeatureSurvey Empty { get; } = new();

    /// <summary>The features that must be tested: those that are declared, or found under their usual names.</summary>
    public ImmutableArray<Feature> Expected { get; init; } = [];

    /// <summary>The declared methods, as <c>Service.Method</c>.</summary>
    public ImmutableArray<string> Methods { get; init; } = [];

    /// <summary>Why a feature cannot be used, and the remedy.</summary>
    public ImmutableDictionary<Feature, string> Lacks { get; init; } = [];

    /// <summary>The remedies for unknown methods, as <c>Service.Method</c>, and for unknown flags.</summary>
    public ImmutableSortedDictionary<string, string> Hints { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    public IEnumerable<Feature> Usable => Expected.Except(Broken);

    /// <summary>The features that are expected, and cannot be used.</summary>
    public IEnumerable<Feature> Broken => Expected.Where(Lacks.ContainsKey);

    /// <param name="flags">The build's flags, under the suite's names.</param>
    /// <param name="found">The features whose call is answered, or whose command exists.</param>
    /// <param name="schema">The build's methods; null if it did not answer, which proves nothing.</param>
    public static FeatureSurvey Take(
        FeatureSet features, IReadOnlySet<string> flags, IReadOnlyCollection<Feature> found, ProtoJson? schema)
    {
        var survey = new FeatureSurvey { Methods = [.. features.Declared.SelectMany(names => names.Methods)] };
        var methods = schema ?? new();
        foreach (var feature in Feature.All)
        {
            var names = features[feature];
            var isFound = feature == Feature.WriteBudget ? flags.Contains(Flags.WriteBudget) : found.Contains(feature);

            // Some servers also answer a method's name in another case.
            isFound &= methods.Methods.Count == 0 || names.FindMethod(Role.Call) is not { } call
                || methods.Methods.ContainsKey(call);
            var lack = (isFound, feature) switch
            {
                (false, { IsTool: true }) => $"no admin tool of the build has the command of {feature.Name}",
                (false, { Call: null }) => $"the node's --help lists no --{names[Role.Flag]}",
                (false, _) => $"the node returns gRPC Unimplemented for {names[Role.Call]}",
                _ when LacksKek(names, flags) && names.DeclaresKek => $"the node's --help lists no --{names.KekFlag}",
                _ => schema is null ? null : FindMismatch(names, schema)?.Problem,
            };
            var guess = Guess(names, isFound, methods, flags);
            var remedy = $"{guess}" == $"{names}" ? null : FormatLine(features, guess);
            lack = lack is null || remedy is null ? lack : $"{lack}; {remedy}";
            survey = survey with
            {
                Expected = isFound || features.Declares(feature) ? survey.Expected.Add(feature) : survey.Expected,
                Lacks = lack is null ? survey.Lacks : survey.Lacks.Add(feature, lack),
                Hints = survey.Hints.SetItems(ListNames(guess).Except(ListNames(names), StringComparer.Ordinal)
                    .Select(name => KeyValuePair.Create(name, $"it looks like a part of {feature.Name}; {remedy}"))),
            };
        }

        return survey.AddUnknownChanges(features, methods);
    }

    /// <summary>Says that a build has no flag for a second KEK, and names one that is similar.</summary>
    public static (string Reason, string Remedy) DescribeMissingKek(FeatureSet features, IReadOnlySet<string> flags)
    {
        var names = features[Feature.Rewrap];
        var guess = GuessKek(names, flags);
        return (
            $"the node's --help lists no --{names.KekFlag} for a second KEK",
            FormatLine(features, guess == names && !names.DeclaresKek ? names.With(Role.NextKek, "FLAG") : guess));
    }

    /// <summary>Whether a message has a declaration to copy.</summary>
    public static bool HasLine(string message) => message.Contains(Remedy, StringComparison.Ordinal);

    /// <summary>Says why one of the suite's optional calls cannot be made.</summary>
    public string DescribeMissing(string call) =>
        (Feature.FindByCall(call) is { } feature ? Lacks.GetValueOrDefault(feature) : null)
        ?? $"the node returns gRPC Unimplemented for {call}";

    public static (string Problem, Declaration Guess)? FindMismatch(Declaration names, ProtoJson schema) =>
        ((string[])[Role.Call, Role.Status]).Where(role => names[role] is not null)
            .Select(role => new FeatureMethod(names, role, schema).FindMismatch())
            .FirstOrDefault(mismatch => mismatch is not null);

    /// <summary>Returns the line for the project file, or its part if there is one.</summary>
    private static string FormatLine(FeatureSet features, Declaration guess) => features.Declared.IsEmpty
        ? $"{Remedy}, add \"{FeatureSet.Key}\": [\"{guess}\"] to jepsen.json"
        : $"{Remedy}, have \"{guess}\" in \"{FeatureSet.Key}\" of jepsen.json";

    private static IEnumerable<string> ListNames(Declaration names) =>
        names.Methods.Concat(new[] { names[Role.Flag], names.KekFlag }.OfType<string>());

    private static bool LacksKek(Declaration names, IReadOnlySet<string> flags) =>
        names.Feature == Feature.Rewrap && !flags.Contains(Flags.NextKekFile);

    /// <summary>Returns the declaration that probably fits the build: one line, with all that can be guessed.</summary>
    private static Declaration Guess(Declaration names, bool isFound, ProtoJson schema, IReadOnlySet<string> flags)
    {
        if (names.Feature.Call is null)
            return isFound || names.Feature.IsTool ? names : SimilarNames.Guess(names, Role.Flag, schema, flags);
        var guess = isFound ? names : SimilarNames.Guess(names, Role.Call, schema, flags);
        if (isFound || guess != names)
        {
            if (names.Feature == Feature.Rewrite && FindMismatch(guess, schema) is not null)
                guess = SimilarNames.Guess(guess, Role.Status, schema, flags);
            guess = FindMismatch(guess, schema)?.Guess ?? guess;
        }

        // Without a call that could use a second KEK, a flag's name is no sign of one.
        return LacksKek(names, flags) && (isFound || guess != names) ? GuessKek(guess, flags) : guess;
    }

    private static Declaration GuessKek(Declaration names, IReadOnlySet<string> flags)
    {
        var bare = names.Without(Role.NextKek).Without(Role.PreviousKek);
        return ((string[])[Role.PreviousKek, Role.NextKek]).Select(role => SimilarNames.Guess(bare, role, new(), flags))
            .FirstOrDefault(guess => guess != bare) ?? names;
    }

    /// <summary>Adds a hint for each other new method of encryption, while an operation is missing.</summary>
    private FeatureSurvey AddUnknownChanges(FeatureSet features, ProtoJson schema)
    {
        var missing = Feature.All.Where(feature => feature.Call is not null && Lacks.ContainsKey(feature)).ToList();
        var choice = new Feature(string.Join('|', missing.Select(feature => feature.Name)));
        return this with
        {
            Hints = Hints.AddRange(
                from method in SimilarNames.ListUnknownChanges(schema)
                    .Except(Methods.Concat(Hints.Keys), StringComparer.Ordinal)
                where missing is not []
                let line = FormatLine(features, new Declaration(choice, []).With(Role.Call, SimilarNames.Spell(method)))
                select KeyValuePair.Create(method, $"it may change keys; {line}, with one of those operations")),
        };
    }
}
