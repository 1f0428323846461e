using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>
/// The switch that mutated code calls at every mutation site. Each call counts as a step, which measures work
/// independently of machine load and lets an infinite loop be aborted in process. Counting is unsynchronized, so a few
/// steps may be lost.
/// </summary>
public static class MutantSwitch
{
    internal const int None = -1;

    private static readonly bool[] Asked = new bool[1 << 17];
    private static int _active = None;
    private static long _stepsLeft = long.MaxValue;

    internal static long StepsLeft => _stepsLeft;

    /// <summary>
    /// Whether the step limit was reached. Stored separately, because a racing thread may overwrite the counter.
    /// </summary>
    internal static bool WasCutOff { get; private set; }

    /// <exception cref="TimeoutException">The steps are used up.</exception>
    /// <exception cref="InsufficientExecutionStackException">The mutant causes infinite recursion.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static bool IsActive(int mutant)
    {
        if (!Asked[mutant])
            Asked[mutant] = true;
        return --_stepsLeft < 0 ? CutOff() : mutant == _active && Enter();
    }

    internal static void Set(int mutant = None, long steps = long.MaxValue) => (_active, _stepsLeft, WasCutOff) = (mutant, steps, false);

    internal static void Forget() => Array.Clear(Asked);

    /// <summary>Returns the mutants whose sites were reached since <see cref="Forget"/>.</summary>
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
