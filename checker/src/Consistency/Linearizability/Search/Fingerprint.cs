namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Deterministic 128-bit Zobrist codes for the parts of a search configuration. Their XOR is its fingerprint, which is
/// updated in constant time.
/// </summary>
internal static class Fingerprint
{
    private const ulong CallDomain = 0x9E3779B97F4A7C15;
    private const ulong StateDomain = 0xD1B54A32D192ED03;
    private const ulong ObligationDomain = 0x8CB92BA72F3D8DD7;

    public static UInt128 OfCall(int call) => Code(CallDomain, call);

    public static UInt128 OfState(int state) => Code(StateDomain, state);

    /// <summary>
    /// Returns the hash code for a search constraint: an indeterminate call was just linearized in <c>state</c>, so the
    /// next call must depend on it.
    /// </summary>
    public static UInt128 OfObligation(int state) => Code(ObligationDomain, state);

    private static UInt128 Code(ulong domain, int number)
    {
        var seed = domain + (0xA24BAED4963EE407UL * ((ulong)(uint)number + 1));
        return new UInt128(Mix(seed), Mix(seed ^ 0x2545F4914F6CDD1D));
    }

    /// <summary>The finaliser of SplitMix64.</summary>
    public static ulong Mix(ulong x)
    {
        x = (x ^ (x >> 30)) * 0xBF58476D1CE4E5B9;
        x = (x ^ (x >> 27)) * 0x94D049BB133111EB;
        return x ^ (x >> 31);
    }
}
