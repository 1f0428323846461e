namespace Elastickv.Node.Tests.Transcripts;

/// <summary>A reply that is not the recorded one.</summary>
internal sealed record Difference(int Line, string Request, string Recorded, string Actual)
{
    public override string ToString() =>
        $"line {Line}: {Request}: recorded {Recorded}, got {Actual}".ReplaceLineEndings(" ");
}
