using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>The names under which a build has a feature, such as <c>retire call=RetireKey key=key_id</c>.</summary>
/// <param name="Words">The assignments after the feature's name, or the arguments of the admin tool.</param>
internal sealed partial record Declaration(Feature Feature, ImmutableArray<string> Words)
{
    public const string Service = "EncryptionAdmin";

    [GeneratedRegex(@"\{(?<name>[^{}]*)\}", RegexOptions.ExplicitCapture, 60_000)]
    public static partial Regex Placeholder { get; }

    [GeneratedRegex(
        @"^(--?)?[A-Za-z][A-Za-z0-9_.-]*(?<value>:[A-Za-z0-9_.-]+)?\z", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Name { get; }

    /// <summary>The feature's methods, as <c>Service.Method</c>.</summary>
    public IEnumerable<string> Methods => new[] { FindMethod(Role.Call), FindMethod(Role.Status) }.OfType<string>();

    /// <summary>The flag of a rewrap's second KEK; null for other features.</summary>
    public string? KekFlag => this[Role.PreviousKek] ?? this[Role.NextKek];

    public bool DeclaresKek => Declares(Role.NextKek) || Declares(Role.PreviousKek);

    /// <summary>The declared name in a role, or else the usual one.</summary>
    public string? this[string role] => ListDeclared(role).FirstOrDefault() ?? Feature.FindUsual(role);

    /// <exception cref="FormatException">The text is no declaration.</exception>
    public static Declaration Parse(string text)
    {
        var words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var feature = Feature.All.FirstOrDefault(known => known.Name == words.FirstOrDefault())
            ?? throw new FormatException($"begin with one of {string.Join(", ", Feature.All.Select(one => one.Name))}");
        var declaration = new Declaration(feature, [.. words[1..]]);
        return (feature.IsTool ? declaration.FindToolMistake() : declaration.FindMistake()) is { } remedy
            ? throw new FormatException(remedy)
            : declaration;
    }

    public bool Declares(string role) => ListDeclared(role).Any();

    public IEnumerable<string> ListDeclared(string role) => Words
        .Where(word => word.StartsWith($"{role}=", StringComparison.Ordinal))
        .Select(word => word[(role.Length + 1)..].TrimStart('-'));

    /// <summary>Returns the method in a role as <c>Service.Method</c>, or null.</summary>
    public string? FindMethod(string role) => this[role] is not { } name ? null
        : name.Contains('.', StringComparison.Ordinal) ? name
        : $"{Service}.{name}";

    /// <summary>Returns this declaration with another name in a role.</summary>
    public Declaration With(string role, string name) =>
        this with { Words = Without(role).Words.Add($"{role}={name}") };

    public Declaration Without(string role) =>
        this with { Words = Words.RemoveAll(word => word.StartsWith($"{role}=", StringComparison.Ordinal)) };

    public override string ToString() => string.Join(' ', Words.Prepend(Feature.Name));

    private string? FindMistake()
    {
        var roles = Feature.Names.Select(name => name.Role).ToList();
        foreach (var word in Words)
        {
            if (word.Split('=') is not [var role, var name] || !roles.Contains(role))
                return $"after {Feature.Name}, write ROLE=NAME, with one of the roles {string.Join(", ", roles)}";
            var match = Name.Match(name);
            if (!match.Success || (role != Role.Finished && match.Groups["value"].Success != (role == Role.Send)))
                return $"write {role}={(role == Role.Send ? "FIELD:VALUE" : "NAME")}";
            if (role != Role.Send && ListDeclared(role).Count() > 1)
                return $"give {role} only once";
        }

        return Declares(Role.NextKek) && Declares(Role.PreviousKek)
            ? $"keep only one of {Role.NextKek} and {Role.PreviousKek}"
            : null;
    }

    private string? FindToolMistake()
    {
        var used = Words.SelectMany(word => Placeholder.Matches(word), (_, match) => match.Groups["name"].Value);
        return Words.IsEmpty || (used.Any() && used.All(Feature.Placeholders.Contains) && Words[0] is not ['-', ..])
            ? null
            : "write the command of the admin tool and its flags, with some of "
                + string.Join(", ", Feature.Placeholders.Select(name => $"{{{name}}}"));
    }
}
