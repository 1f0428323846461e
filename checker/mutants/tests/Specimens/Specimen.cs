namespace Elastickv.Jepsen.Mutants.Tests.Specimens;

/// <summary>Code as Stryker leaves it, with a mutant of every fate.</summary>
internal static class Specimen
{
    public const int Wrong = 0, Harmless = 1, Unreached = 2, Endless = 3, Recurring = 4, Fatal = 5, WrongAtLoad = 6, HarmlessAtLoad = 7, Spoiling = 8, AfterSpoiling = 9, Count = 10;

    private static readonly int One = MutantControl.IsActive(WrongAtLoad) ? 2 : MutantControl.IsActive(HarmlessAtLoad) ? Math.Abs(-1) : 1;
    private static bool _isSpoilt;

    public static int Next(int number)
    {
        while (MutantControl.IsActive(Endless))
            number++;
        if (MutantControl.IsActive(Fatal))
            Environment.Exit(1);
        if (MutantControl.IsActive(Recurring))
            return Next(number) + 1;
        return MutantControl.IsActive(Wrong) ? number - One : MutantControl.IsActive(Harmless) ? One + number : number + One;
    }

    /// <summary>One mutant answers rightly itself, and spoils every later answer of its process.</summary>
    public static bool IsSound()
    {
        var was = _isSpoilt;
        _isSpoilt |= MutantControl.IsActive(Spoiling);
        return MutantControl.IsActive(AfterSpoiling) ? was ^ true : !was;
    }

    public static bool NeverAsked() => MutantControl.IsActive(Unreached);

    private static class MutantControl
    {
        public static bool IsActive(int mutant) => mutant < 0;
    }
}
