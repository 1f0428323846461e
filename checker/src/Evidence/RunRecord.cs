using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The evidence that checkers get from a run: the client history, the timeline and the disk images.</summary>
public sealed record RunRecord
{
    public required History History { get; init; }

    /// <summary>Faults, rollout steps, exits and captures in order of time.</summary>
    public ImmutableArray<RunEvent> Timeline { get; init; } = [];

    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>One disk image per node and capture.</summary>
    public ImmutableArray<DiskImage> Disks { get; init; } = [];

    /// <summary>Every value that was written, with the phase at its invocation.</summary>
    public ImmutableArray<Canary> Canaries { get; init; } = [];

    /// <summary>The phases in the order in which the run reached them (names as in <see cref="Phase"/>).</summary>
    public ImmutableArray<string> PhasesReached { get; init; } = [];

    /// <summary>
    /// Whether a cleartext value in process logs or core dumps is a violation. Spec §2.8 does not cover them, but they
    /// are readable on a stolen disk.
    /// </summary>
    public bool OutputIsInScope { get; init; } = true;

    /// <summary>
    /// Whether another checker must find the values inside each disk's envelopes, as the control of the search for
    /// cleartext. No value of phase 0 is then needed.
    /// </summary>
    internal bool HasEncryptedControl { get; init; }

    /// <summary>The key-encryption key, 32 bytes; empty when it is not known.</summary>
    public ReadOnlyMemory<byte> Kek { get; init; }

    /// <summary>
    /// The key-encryption key that may have replaced the original during the run; empty if there is none.
    /// </summary>
    public ReadOnlyMemory<byte> NextKek { get; init; }

    /// <summary>The data keys that a key service has unwrapped, by their wrapped form in base64.</summary>
    public ImmutableDictionary<string, byte[]> ServiceKeys { get; init; } = [];

    /// <summary>Whether user data in row keys, which no envelope covers, is a violation.</summary>
    public bool KeysAreInScope { get; init; }

    /// <summary>
    /// Maps the completion index of each failed request that a known issue explains to that id.
    /// </summary>
    internal ImmutableDictionary<long, string> ExcusedFailures { get; init; } = [];

    /// <summary>The error patterns that the user declares legitimate, each with its category.</summary>
    internal ImmutableArray<(ErrorMeaning Meaning, Regex Pattern)> LawfulErrors { get; init; } = [];

    /// <summary>The folders that the user's programs wrote. They are only searched for values and keys.</summary>
    internal ImmutableArray<DiskImage> Exports { get; init; } = [];

    /// <summary>The ids of the steps whose scenario declares their exports encrypted.</summary>
    internal ImmutableArray<string> SealedExports { get; init; } = [];

    /// <summary>The output and replies of nodes and programs, excluding node logs.</summary>
    internal ImmutableArray<DiskImage> Outputs { get; init; } = [];

    /// <summary>The nodes' credential for the key service; empty if there is none.</summary>
    internal ReadOnlyMemory<byte> ServiceToken { get; init; }

    /// <summary>The load of the machine; empty if it was not measured.</summary>
    internal ImmutableArray<MachineLoad> Load { get; init; } = [];

    /// <summary>Maps an invocation to the request that it sends; null if the workload is unknown.</summary>
    internal Func<Operation, ClientRequest>? RequestOf { get; init; }

    /// <summary>
    /// Whether disk checkers list many more findings than usual, so that each can be matched against known issues.
    /// </summary>
    internal bool ListsAllFindings { get; init; }

    internal bool CanUnwrap => Kek.Length == KeyWrap.KeySize || !ServiceKeys.IsEmpty;

    /// <summary>
    /// Unwraps a data key with either KEK or the key service's results. Returns null if none applies.
    /// </summary>
    internal byte[]? Unwrap(ReadOnlySpan<byte> wrapped) =>
        KeyWrap.Unwrap(Kek.Span, wrapped)
        ?? KeyWrap.Unwrap(NextKek.Span, wrapped)
        ?? ServiceKeys.GetValueOrDefault(Convert.ToBase64String(wrapped));
}
