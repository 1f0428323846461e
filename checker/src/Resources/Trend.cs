namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>How the part of a resource that is never released again develops from cycle to cycle.</summary>
internal enum Trend
{
    /// <summary>It stays level, or has settled.</summary>
    Level,

    /// <summary>It keeps rising by small amounts, as the open tables of a growing store also do.</summary>
    Creeping,

    /// <summary>It rises in a few large steps that get no smaller, like a buffer that doubles.</summary>
    Stepped,

    /// <summary>It rises by less and less, like a pool that fills.</summary>
    Slowing,

    /// <summary>It rises in nearly every cycle with no sign of a bound. Only this proves a leak.</summary>
    Steady,
}
