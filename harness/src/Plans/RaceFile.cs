namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>A user's request table that has races. A plan stores its text, so a replay needs no file.</summary>
/// <param name="Name">What messages call the file.</param>
/// <param name="Text">Its contents.</param>
internal sealed record RaceFile(string Name, string Text);
