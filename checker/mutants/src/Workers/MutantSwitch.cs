using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>
/// What mutated code asks at every place that has a mutant. Each question is a step: steps measure a test's work whatever else the machine does, and end an endless loop without
/// ending the process. Threads count without a lock, so a few steps may be lost.
/// </summary>
public static class MutantSwitch
{
    internal const int None = -1;

    private static readonly bool[] Asked = new bool[1 << 17];
    private static int _active = None;
    private static long _stepsLeft = long.MaxValue;

    internal static long StepsLeft => _stepsLeft;

    /// <summary>Kept apart from the count, which a slower thread may set back.</summary>
    internal static bool WasCutOff { get; private set; }

    /// <exception cref="TimeoutException">The steps are used up.</exception>
    /// <exception cref="InsufficientExecutionStackException">The mutant recurs without end.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static bool IsActive(int mutant)
    {
        if (!Asked[mutant])
            Asked[mutant] = true;
        return --_stepsLeft < 0 ? CutOff() : mutant == _active && Enter();
    }

    internal static void Set(int mutant = None, long steps = long.MaxValue) => (_active, _stepsLeft, WasCutOff) = (mutant, steps, false);

    internal static void Forget() => Array.Clear(Asked);

    /// <summary>The mutants whose places were reached since <see cref="Forget"/>.</summary>
    internal static int[] Reached() => [.. Enumerable.Range(0, Asked.AsSpan().LastIndexOf(true) + 1).Where(mutant => Asked[mutant])];

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static bool Enter()
    {
        RuntimeHelpers.EnsureSufficientExecutionStack();
        return true;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static bool CutOff()
    {
        WasCutOff = true;
        throw new TimeoutException("the test exceeded its step limit");
    }
}
