using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Schemas;

namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>Guesses which unknown methods and flags belong to a feature. A guess is only printed.</summary>
internal static class SimilarNames
{
    private const string Reads = "^(Get|List|Check|Verify|Describe|Watch|Query|Count)|(Status|Usage|Progress|State)$";

    private static readonly (Feature Feature, string Role, string Pattern)[] Patterns =
    [
        (Feature.Rewrap, Role.Call, "wrap|kek"),
        (Feature.Rewrap, Role.PreviousKek, "^(?=.*kek).*(prev|old|former|fallback|legacy)"),
        (Feature.Rewrap, Role.NextKek, "^(?=.*kek).*(next|new|pending|second|target|file|path)"),
        (Feature.Rewrite, Role.Call, "rewrit|reencrypt|reseal|recrypt"),
        (Feature.Rewrite, Role.Status, "rewrit|reencrypt|reseal|recrypt"),
        (Feature.Retire, Role.Call, "retire|(drop|delete|remove|destroy|unload|purge|revoke).*(dek|key)"),
        (Feature.WriteBudget, Role.Flag,
            "^(?=.*(encryption|dek|key|nonce))(.*(budget|ceiling)|(?=.*write).*(max|limit))"),
    ];

    /// <summary>Lists the unknown methods of the encryption service that may change something.</summary>
    public static IEnumerable<string> ListUnknownChanges(ProtoJson schema) =>
        ListUnknownCalls(schema).Where(method => !Matches(Shorten(method), Reads));

    /// <summary>Returns a declaration with the build's name that is most like the usual one in a role.</summary>
    public static Declaration Guess(Declaration names, string role, ProtoJson schema, IEnumerable<string> flags)
    {
        var unknown = role switch
        {
            Role.Call => ListUnknownChanges(schema),
            Role.Status => ListUnknownCalls(schema).Except(ListUnknownChanges(schema)),
            _ => ListUnknown(Topic.Flag, flags),
        };
        var pattern = Array.Find(Patterns, one => one.Feature == names.Feature && one.Role == role).Pattern;
        return unknown.Where(name => Matches(Shorten(name), pattern)).MinBy(name => name.Length) is { } similar
            ? names.With(role, Spell(similar))
            : names;
    }

    /// <summary>Returns a method or a flag as a declaration writes it.</summary>
    public static string Spell(string name) =>
        name.StartsWith($"{Declaration.Service}.", StringComparison.Ordinal) ? Shorten(name) : name;

    private static string Shorten(string name) => name[(name.LastIndexOf('.') + 1)..];

    private static IEnumerable<string> ListUnknownCalls(ProtoJson schema) => ListUnknown(
        Topic.Call, schema.Methods.Keys.Where(method => EncryptionWords.AreIn(method[..^Shorten(method).Length])));

    private static IEnumerable<string> ListUnknown(Topic topic, IEnumerable<string> names) =>
        names.Where(name => Inventory.Current.Find(topic, name) is null).Order(StringComparer.Ordinal);

    private static bool Matches(string name, string pattern) =>
        Regex.IsMatch(name, pattern, RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, TimeSpan.FromMinutes(1));
}
