using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>A test case for one design guarantee, with the refusal that it expects, if any.</summary>
/// <param name="Promise">The id of the promise.</param>
/// <param name="Name">The situation. Timelines and verdicts store it, so it must not change.</param>
/// <param name="Reason">A regular expression for the refusal that is due; null if the probe must succeed.</param>
internal sealed record Probe(string Promise, string Name, string? Reason = null)
{
    /// <summary>
    /// Whether an earlier safety check may reject the probe. If so, a run is not required to reach the check under
    /// test.
    /// </summary>
    public bool MayBePreempted { get; internal init; }

    /// <summary>
    /// The error text of a safety check that runs after the one under test. Receiving this error proves that the tested
    /// check let the request through.
    /// </summary>
    internal string? LaterRefusal { get; init; }

    /// <summary>A wider pattern for a check that elastickv has yet to write, and whose words are unknown.</summary>
    internal string? OtherWords { get; init; }

    /// <summary>
    /// A suffix that gives this probe's findings their own signature. A known bug here then does not mask other probes
    /// of the same guarantee.
    /// </summary>
    internal string? Topic { get; init; }

    /// <summary>
    /// Whether the probe runs opportunistically alongside other work, so that an inconclusive result is ignored.
    /// </summary>
    internal bool IsIncidental { get; init; }

    /// <summary>Whether the probe is optional: it can reveal a violation, but is not required for coverage.</summary>
    internal bool IsExtra { get; init; }

    /// <summary>
    /// Whether the probe is one of several concurrent calls, and so may be refused as long as it changes nothing.
    /// </summary>
    internal bool IsConcurrent { get; init; }

    internal string Variant => Topic is null ? Promise : $"{Promise}: {Topic}";

    internal bool WasPassed(string refusal) =>
        LaterRefusal is not null && refusal.Contains(LaterRefusal, StringComparison.Ordinal);

    /// <summary>
    /// Suggests an inventory entry that accepts a reworded refusal, using the message's longest constant clause.
    /// </summary>
    internal InventoryLine? Reword(string refusal) =>
        Regex.Split(refusal, @"\S*[\d/=""]\S*|[:;()\p{C}]", RegexOptions.None, TimeSpan.FromMinutes(1))
            .Select(clause => clause.Trim()).MaxBy(clause => clause.Length) is { Length: < 200 } words
            ? new InventoryLine(Formats.Upstream.Topic.Refusal, [words]) { Like = Reason }
            : null;

    internal bool IsOwnReason(string refusal) => Inventory.Current.Rewords(Reason!, refusal) || Has(refusal, Reason!);

    internal bool Allows(string refusal) => IsOwnReason(refusal) || (OtherWords is { } words && Has(refusal, words));

    private static bool Has(string refusal, string pattern) => Regex.IsMatch(
        refusal, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, TimeSpan.FromMinutes(1));
}
