using System.ComponentModel;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Inventories;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>One situation in which a promise is tested.</summary>
/// <param name="Promise">The id of the promise.</param>
/// <param name="Name">The situation. Timelines and verdicts store it, so it must not change.</param>
/// <param name="Reason">A regular expression for the refusal that is due; null if the probe must succeed.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Probe(string Promise, string Name, string? Reason = null)
{
    /// <summary>
    /// Whether another guard is known to refuse first, so that a run need not reach this one.
    /// </summary>
    public bool MayBePreempted { get; internal init; }

    /// <summary>The words of a refusal that comes only after this guard, and so proves that it let the probe pass.</summary>
    internal string? LaterRefusal { get; init; }

    /// <summary>Ends the signature, so that a known bug in this probe does not excuse the promise's others.</summary>
    internal string? Topic { get; init; }

    /// <summary>Whether it is sent beside other work, so that a run need not be able to decide it.</summary>
    internal bool IsIncidental { get; init; }

    /// <summary>Whether it can break its promise, but is not needed to show that the promise is kept.</summary>
    internal bool IsExtra { get; init; }

    /// <summary>Whether it is one of several concurrent calls. It may then be refused, if it changes nothing.</summary>
    internal bool HasRivals { get; init; }

    internal string Variant => Topic is null ? Promise : $"{Promise}: {Topic}";

    internal bool WasPassed(string refusal) =>
        LaterRefusal is not null && refusal.Contains(LaterRefusal, StringComparison.Ordinal);

    /// <summary>The line that takes a refusal for this guard's, by its longest clause that never varies.</summary>
    internal InventoryLine? Reword(string refusal) =>
        Regex.Split(refusal, @"\S*[\d/=""]\S*|[:;()\p{C}]", RegexOptions.None, TimeSpan.FromMinutes(1))
            .Select(clause => clause.Trim()).MaxBy(clause => clause.Length) is { Length: < 200 } words
            ? new InventoryLine(Formats.Inventories.Topic.Refusal, [words]) { Like = Reason }
            : null;

    internal bool IsOwnReason(string refusal) =>
        Inventory.Current.Rewords(Reason!, refusal) || Regex.IsMatch(
            refusal, Reason!, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, TimeSpan.FromMinutes(1));
}
