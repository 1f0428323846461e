using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Looks up failure modes and their precedence as root causes.</summary>
internal static class MechanismCatalogue
{
    public const string StaleRead = "stale-read";
    public const string WriteTwice = "write-twice";
    public const string WriteLost = "write-lost";
    public const string NotAtomic = "not-atomic";
    public const string Cleartext = "cleartext";
    public const string NotLinearizable = "not-linearizable";
    public const string StartedInSpite = "started-in-spite";
    public const string ForbiddenCallAccepted = "forbidden-call-accepted";
    public const string ForeignReply = "foreign-reply";
    public const string KeysMissed = "keys-missed";
    public const string ReplicaStalled = "replica-stalled";
    public const string MembersDiffer = "members-differ";
    public const string LogNotTruncated = "log-not-truncated";
    public const string KeepsFailing = "keeps-failing";

    /// <summary>The kind of finding for a cluster on which every write keeps failing.</summary>
    public const string WritesKeepFailing = "writes-keep-failing";
    public const string Unavailable = "unavailable";

    public const string NodeRefused = "node-refused";

    /// <summary>
    /// The failure mode of a group of stale reads that all came from one node. It is never assigned to a finding on its
    /// own.
    /// </summary>
    public static Mechanism NodeBehind { get; } = new(
        "node-behind",
        Harm.Inconsistent,
        "one node served older values than the others",
        "a lagging node forwards the read to the leader or returns an error",
        MechanismScope.Key);

    public static ImmutableArray<Mechanism> All { get; } = [.. KindCatalogue.Read<Mechanism>(typeof(RankedMechanisms))];

    /// <summary>All failure modes that a violation can have, by their names.</summary>
    public static ImmutableSortedDictionary<string, Mechanism> ByName { get; } = KindCatalogue.All
        .Select(kind => kind.Mechanism).OfType<Mechanism>().Append(NodeBehind).Distinct()
        .ToImmutableSortedDictionary(mechanism => mechanism.Name, mechanism => mechanism, StringComparer.Ordinal);

    public static ImmutableSortedSet<string> Names { get; } = ByName.Keys.ToImmutableSortedSet(StringComparer.Ordinal);

    /// <summary>Returns a failure mode's harm. Those of users' checkers count as wrong answers.</summary>
    /// <param name="signature">A signature or a mechanism.</param>
    public static Harm HarmOf(string signature) => NameIn(signature) == Cause.NodeDown
        ? Harm.StopsNodes
        : ByName.GetValueOrDefault(NameIn(signature))?.Harm ?? Harm.WrongAnswer;

    /// <summary>Returns a finding kind's failure mode, creating one named after the kind if none is declared.</summary>
    public static Mechanism Of(string kind) =>
        KindCatalogue.Of(kind).Mechanism ?? new(kind, Harm.WrongAnswer, kind.Replace('-', ' '), Expected: null);

    /// <summary>Checks whether a finding reports a sidecar that is missing a key change.</summary>
    public static bool IsSidecarLag(Finding finding) => KindCatalogue.Of(finding.Kind).IsSidecarLag;

    /// <summary>
    /// Returns how a failure affects availability. <c>name</c> may be a failure mode or a finding kind, since stored
    /// results contain both.
    /// </summary>
    public static Disruption DisruptionOf(string name) => name == Cause.NodeDown
        ? Disruption.Stop
        : All.FirstOrDefault(mechanism => mechanism.Name == name)?.Disruption ?? KindCatalogue.Of(name).Disruption;

    /// <summary>
    /// Extracts the failure mode from a signature of the form <c>mechanism</c> or <c>mechanism: variant</c>.
    /// </summary>
    public static string NameIn(string signature) => signature.Split(':')[0];

    /// <summary>Returns a failure mode's precedence as a root cause. Lower ranks explain higher ones.</summary>
    public static int Rank(Mechanism mechanism) => All.IndexOf(mechanism) is >= 0 and var rank ? rank : All.Length;
}
