namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>Two write steps on one key whose order was not observed.</summary>
/// <param name="Likely">The write that probably came first.</param>
internal readonly record struct OpenPair(int Likely, int Other)
{
    public int Earlier(bool isLikely) => isLikely ? Likely : Other;

    public int Later(bool isLikely) => isLikely ? Other : Likely;
}
