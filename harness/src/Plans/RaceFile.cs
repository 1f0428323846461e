namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>
/// A user file that defines request races. Plans embed its text, so that replays do not need the file.
/// </summary>
/// <param name="Name">The file's name in messages.</param>
internal sealed record RaceFile(string Name, string Text);
